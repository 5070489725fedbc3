import { JSONParser, TokenType } from '@streamparser/json';
import type { FileInput } from './format';

/** A value in a JSON file. */
export interface Found {
  /** Its name in the object around it, or its index in a list. */
  readonly name: string | number | undefined;
  readonly value: unknown;
  /** The line where it begins if it is an object, and otherwise where it ends. */
  readonly line: number;
}

/**
 * Gives the values at some paths of a JSON file, such as `$.kvs.*`, some at a time, and keeps none of them. Numbers
 * beyond 53 bits are rounded.
 */
export async function* jsonValues(input: FileInput, paths: readonly string[]): AsyncGenerator<Found[]> {
  const parser = new JSONParser({ paths: [...paths], keepStack: false });
  const found: Found[] = [];
  const openedAt: number[] = [];
  let [line, began] = [1, 1];
  parser.onToken = ({ token }) => {
    if (token === TokenType.LEFT_BRACE) openedAt.push(line);
    began = (token === TokenType.RIGHT_BRACE ? openedAt.pop() : undefined) ?? line;
  };
  parser.onValue = ({ key, value }) => found.push({ name: key, value, line: began });
  for await (const text of input.text()) {
    try {
      for (const part of text.split(/(?<=\n)/)) {
        parser.write(part);
        if (part.endsWith('\n')) line++;
      }
    } catch {
      throw input.damaged(line, 'syntax');
    }
    yield found.splice(0);
  }
  if (!parser.isEnded) throw input.damaged(line, 'cut');
}
