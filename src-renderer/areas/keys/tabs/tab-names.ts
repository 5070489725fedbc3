import { toText } from '@shared/bytes';
import { prefixOf } from '../view/paths';

/** The name of each path in a row of tabs: its last segment, with as many before it as tell it from the others. */
export function tabNames(paths: readonly Uint8Array[], delimiters: readonly Uint8Array[]): string[] {
  const texts = paths.map(toText);
  return paths.map((path, index) => {
    for (let folder = path; ;) {
      folder = prefixOf(folder.subarray(0, -1), delimiters);
      const name = toText(path.subarray(folder.length));
      const ending = toText(path.subarray(Math.max(folder.length - 1, 0)));
      const isShared = texts.some((text, at) => at !== index && (text === name || text.endsWith(ending)));
      if (folder.length === 0 || !isShared) return name;
    }
  });
}
