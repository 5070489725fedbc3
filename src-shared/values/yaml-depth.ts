import { Lexer, Parser } from 'yaml';

/**
 * Where a YAML text first nests deeper than `max` levels; null when it never does. Ask before a document is made of it: the
 * library recurses until the stack is full, and V8 ends the whole process when it compiles a regular expression there.
 */
export function tooDeepAt(text: string, max: number): number | null {
  const parser = new Parser();
  for (const token of new Lexer().lex(text)) {
    Array.from(parser.next(token));
    if (parser.stack.length > max) return parser.offset;
  }
  return null;
}
