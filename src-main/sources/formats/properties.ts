import type { FormatOptions } from '@shared/contract/key-formats';
import { Pair, parseLines } from 'dot-properties';
import { DEFAULT_SEPARATOR, lineFinder, pagesOf, type Setting, textWithLineFeeds } from './config-file';
import type { FileEntry, FileInput } from './format';

/** Java's .properties. */
export async function* readProperties(input: FileInput, options: FormatOptions): AsyncIterable<FileEntry[]> {
  yield* pagesOf(input, settingsOf(await textWithLineFeeds(input), input, options));
}

function* settingsOf(text: string, input: FileInput, options: FormatOptions): Iterable<Setting> {
  const { split = false, separator = DEFAULT_SEPARATOR } = options;
  const lineAt = lineFinder(text);
  for (const node of parseLines(text, true)) {
    if (!(node instanceof Pair)) continue;
    const [start, , , end] = node.range;
    const line = lineAt(start);
    if (hasBrokenEscape(text.slice(start, end))) throw input.damaged(line, 'encoding');
    yield { name: split ? node.key.split('.').join(separator) : node.key, value: node.value, line };
  }
}

/** Java refuses `C:\users`, which the library would read as `C:users`. */
function hasBrokenEscape(source: string): boolean {
  return /\\u(?!\p{AHex}{4})/u.test(source.replaceAll('\\\\', ''));
}
