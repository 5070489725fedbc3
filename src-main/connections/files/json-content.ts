import { decodeTextFile } from '@shared/text-file';
// The package's main file is UMD, whose requires a bundler cannot follow.
import { parse, type ParseError } from 'jsonc-parser/lib/esm/main.js';
import { Failure } from '../../base/failure';

/** How a JSON list begins in base64: `[{`, `[]`, or `[` and white space. */
const BASE64_LIST = /^W[\w+/=\s-]*$/;

/**
 * The JSON in a user's file, which may be wrapped in base64, as etcd-workbench writes it. Comments and trailing commas
 * are fine. NOT_TEXT, CONNECTION_FILE_UNKNOWN, CONNECTION_FILE_DAMAGED.
 */
export function jsonContent(name: string, content: Uint8Array): unknown {
  const outer = decodeTextFile(content);
  if (outer === null) throw new Failure('NOT_TEXT', { path: name });
  const isWrapped = BASE64_LIST.test(outer.trim());
  const text = isWrapped ? Buffer.from(outer, 'base64').toString() : outer;
  if (!/^\s*(?:[[{]|\/[/*])/.test(text)) throw new Failure('CONNECTION_FILE_UNKNOWN', { path: name });
  const errors: ParseError[] = [];
  const data = parsed(text, errors);
  const [error] = errors;
  if (!error && data !== undefined) return data;
  const before = isWrapped ? outer.trimEnd() : text.slice(0, error?.offset);
  throw new Failure('CONNECTION_FILE_DAMAGED', { path: name, line: before.split('\n').length });
}

/** undefined for text that is nested more deeply than the stack allows. */
function parsed(text: string, errors: ParseError[]): unknown {
  try {
    return parse(text, errors, { allowTrailingComma: true });
  } catch {
    return undefined;
  }
}
