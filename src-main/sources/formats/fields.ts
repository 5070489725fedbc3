import { fromBase64 } from './base64';
import type { FileInput } from './format';

/* Buffer.from takes any text, and drops or replaces what it cannot convert. These refuse it as damage. */

export function bytesOfText(input: FileInput, text: string, line: number): Uint8Array {
  // An escape such as \ud800 can name half of a surrogate pair.
  if (/\p{Surrogate}/u.test(text)) throw input.damaged(line, 'encoding');
  return Buffer.from(text);
}

export function bytesOfBase64(input: FileInput, text: string, line: number): Uint8Array {
  const bytes = fromBase64(text);
  if (!bytes) throw input.damaged(line, 'encoding');
  return bytes;
}

export function bytesOfHex(input: FileInput, text: string, line: number): Uint8Array {
  const bytes = Buffer.from(text, 'hex');
  if (bytes.length * 2 !== text.length) throw input.damaged(line, 'encoding');
  return bytes;
}
