import { startsWith } from '@shared/bytes';
import { configFormats } from '@shared/contract/key-formats';
import { prefixOf } from '../view/paths';
import type { ChosenFile } from './file-choice';

/** An import replaces the prefix `from` of the file's keys with `to`. */
export interface ImportPrefixes {
  readonly from: Uint8Array;
  readonly to: Uint8Array;
}

const NONE = new Uint8Array(0);

/**
 * What an import into `folder` most likely means. The names of a configuration file go below the folder. Whole keys stay
 * what they are if they lie in the folder, and otherwise move there.
 */
export function suggestedPrefixes(
  { source, summary }: ChosenFile,
  folder: Uint8Array,
  delimiters: readonly Uint8Array[],
): ImportPrefixes {
  const isAbsolute = delimiters.some((delimiter) => startsWith(summary.common, delimiter));
  const isInside = startsWith(summary.common, folder);
  if (configFormats.includes(source.format))
    return isAbsolute && isInside ? { from: folder, to: folder } : { from: NONE, to: folder };
  const own = summary.prefix?.length ? summary.prefix : prefixOf(summary.common, delimiters);
  if (!isInside) return { from: isAbsolute || summary.prefix ? own : NONE, to: folder };
  const kept = folder.length > 0 ? folder : (summary.prefix ?? own);
  return { from: kept, to: kept };
}
