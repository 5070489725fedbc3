import type { FormatOptions } from '@shared/contract/key-formats';
import type { ExportInput } from './format';
import { Nesting } from './nesting';
import { piecesOf } from './write-text';

/** Nested JSON, in which every value is a string. */
export async function* writeJson(input: ExportInput, options: FormatOptions): AsyncIterable<string> {
  const nesting = new Nesting(input.prefix, options);
  let comma = '';
  yield '{';
  yield* piecesOf(input.pages(), (entry) => {
    const { closed, level, opened, name, value } = nesting.place(entry);
    let text = closing(level, closed) + comma;
    comma = ',';
    for (const [at, folder] of opened.entries()) text += `${newLine(level + at)}${JSON.stringify(folder)}: {`;
    return `${text}${newLine(nesting.level)}${JSON.stringify(name)}: ${JSON.stringify(value)}`;
  });
  yield `${closing(0, nesting.level)}\n}\n`;
}

/** Begins the line of a member that is `level` folders deep. */
function newLine(level: number): string {
  return `\n${'  '.repeat(level + 1)}`;
}

/** Closes `count` folders, down to `level`. */
function closing(level: number, count: number): string {
  let text = '';
  for (let at = level + count - 1; at >= level; at--) text += `${newLine(at)}}`;
  return text;
}
