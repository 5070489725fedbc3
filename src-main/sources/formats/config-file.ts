import { MAX_CONFIG_MIB } from '@shared/contract/key-formats';
import { Failure } from '../../base/failure';
import { EventLoopYielder } from '../../base/scheduling/slices';
import { bytesOfText } from './fields';
import type { FileEntry, FileInput } from './format';

/** A name with its value, as a configuration file has it. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly line: number;
}

export const DEFAULT_SEPARATOR = '/';

const PAGE = 1000;

/** The text of a configuration file. KEY_FILE_TOO_LARGE. */
export async function wholeText(input: FileInput): Promise<string> {
  if (input.size > MAX_CONFIG_MIB * 2 ** 20)
    throw new Failure('KEY_FILE_TOO_LARGE', { name: input.name, limitMib: MAX_CONFIG_MIB });
  let text = '';
  for await (const piece of input.text()) text += piece;
  if (text.trim() === '') throw input.damaged(1, 'empty');
  return text;
}

/** The same, with LF for every line break. */
export async function textWithLineFeeds(input: FileInput): Promise<string> {
  return (await wholeText(input)).replace(/\r\n?/g, '\n');
}

/** Tells the line of an offset in a text, from 1. Offsets must be asked for in ascending order. */
export function lineFinder(text: string): (offset: number) => number {
  let [line, end] = [1, text.indexOf('\n')];
  return (offset) => {
    for (; end >= 0 && end < offset; end = text.indexOf('\n', end + 1)) line++;
    return line;
  };
}

/** The settings as a reader gives them. Yields to the event loop in between. */
export async function* pagesOf(input: FileInput, settings: Iterable<Setting>): AsyncIterable<FileEntry[]> {
  const yielder = new EventLoopYielder();
  let page: FileEntry[] = [];
  for (const { name, value, line } of settings) {
    page.push({ key: bytesOfText(input, name, line), value: bytesOfText(input, value, line), line });
    if (page.length < PAGE) continue;
    yield page;
    page = [];
    if (yielder.isDue) await yielder.yieldNow();
  }
  yield page;
}
