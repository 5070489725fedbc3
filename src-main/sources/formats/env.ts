import type { FormatOptions } from '@shared/contract/key-formats';
import { DEFAULT_SEPARATOR, lineFinder, pagesOf, type Setting, textWithLineFeeds } from './config-file';
import type { FileEntry, FileInput } from './format';

/*
 * The rules of Docker Compose and of shells. The dotenv package would silently skip a damaged line, and cut
 * `PASSWORD=a#b` at the #.
 */
const BLANK = /[ \t]*(?:#[^\n]*)?(?:\n|$)/y;
const NAME = /[ \t]*(?:export[ \t]+)?([^\s=#'"]+)[ \t]*=/y;
/** Double quotes end at the first one that follows an even number of backslashes. */
const QUOTED = /[ \t]*(?:"([^]*?)"(?<=[^\\](?:\\\\)*")|'([^']*)'|`([^`]*)`)/y;
const UNQUOTED = /(?![ \t]*["'`])[^\n]*/y;

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '\n': '' };

/** A .env file. `$NAME` is not expanded. */
export async function* readEnv(input: FileInput, options: FormatOptions): AsyncIterable<FileEntry[]> {
  yield* pagesOf(input, settingsOf(await textWithLineFeeds(input), input, options));
}

function* settingsOf(text: string, input: FileInput, options: FormatOptions): Iterable<Setting> {
  const { split = false, separator = DEFAULT_SEPARATOR } = options;
  const lineAt = lineFinder(text);
  let at = 0;

  function take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    if (found) at = pattern.lastIndex;
    return found;
  }

  function takeValue(): string | undefined {
    const quoted = take(QUOTED);
    if (!quoted)
      return take(UNQUOTED)?.[0]
        .split(/[ \t]#/, 1)[0]
        ?.trim();
    const unescaped = quoted[1]?.replace(/\\([nrt"\\$`\n])/g, (_, char: string) => ESCAPES[char] ?? char);
    return unescaped ?? quoted[2] ?? quoted[3];
  }

  while (at < text.length) {
    if (take(BLANK)) continue;
    const line = lineAt(at);
    const name = take(NAME)?.[1];
    const value = takeValue();
    if (name === undefined || value === undefined || !take(BLANK)) throw input.damaged(line, 'syntax');
    yield { name: split ? name.split('__').join(separator) : name, value, line };
  }
}
