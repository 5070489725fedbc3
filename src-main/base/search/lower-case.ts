import { readPoint } from '@shared/bytes';

/** A lower-case copy. Skips letters whose lower-case form has a different length in UTF-8. */
export function toLowerCaseBytes(bytes: Uint8Array): Uint8Array {
  const small = new Uint8Array(bytes);
  const known = new Map<number, Buffer>();
  for (let at = 0; at < small.length; at++) {
    const byte = small[at] ?? 0;
    if (byte >= 0x41 && byte <= 0x5a) small[at] = byte + 0x20;
    if (byte < 0x80) continue;
    const { point, length } = readPoint(bytes, at);
    if (point === null) continue;
    const letter = known.get(point) ?? Buffer.from(lowerCaseOf(String.fromCodePoint(point)));
    known.set(point, letter);
    if (letter.length === length) small.set(letter, at);
  }
  return small;
}

/** Converts to upper case first, so that both lower-case forms of the Greek sigma become one. */
function lowerCaseOf(letter: string): string {
  const capital = letter.toUpperCase();
  return (capital.length === letter.length ? capital : letter).toLowerCase();
}
