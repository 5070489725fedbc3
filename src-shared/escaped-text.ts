import { fromText, readPoint, toText } from './bytes';
import { TextBuilder } from './text-builder';

/** The bytes of a text that `toText` wrote, or that the contract has checked. */
export function bytesOf(escaped: string): Uint8Array {
  const parsed = fromText(escaped);
  if (!parsed.ok) throw new TypeError(escaped);
  return parsed.bytes;
}

/** A value as a program reads it, with its line breaks and backslashes; null when it is not UTF-8, or has a wrong escape. */
export function plainOf(escaped: string): string | null {
  if (!escaped.includes('\\')) return escaped;
  const parsed = fromText(escaped);
  if (!parsed.ok) return null;
  const plain = new TextBuilder();
  for (let at = 0; at < parsed.bytes.length;) {
    const { point, length } = readPoint(parsed.bytes, at);
    if (point === null) return null;
    if (point <= 0xffff) plain.put(point);
    else plain.add(String.fromCodePoint(point));
    at += length;
  }
  return plain.end();
}

/** The other way round. Half a surrogate pair becomes U+FFFD. */
export function escapedOf(plain: string): string {
  return toText(bytesOf(plain.replace(/\p{Cs}/gu, '\ufffd').replaceAll('\\', '\\\\')));
}
