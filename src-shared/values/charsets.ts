import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { CONTROLS } from './plain';

/** The encodings besides UTF-8 in which a value can be read as text. As on the web, Latin-1 is Windows-1252. */
export const CHARSETS = ['utf16', 'gbk', 'latin1'] as const;
export type Charset = (typeof CHARSETS)[number];

/** Whether the bytes begin with a byte order mark of UTF-16. */
export function hasUtf16Mark(bytes: Uint8Array): boolean {
  return getBOMEncoding(bytes)?.startsWith('utf-16') ?? false;
}

/** The byte order of UTF-16. Without a mark, the zero bytes of ASCII characters tell it. */
export function utf16Order(bytes: Uint8Array): 'le' | 'be' {
  if (hasUtf16Mark(bytes)) return getBOMEncoding(bytes) === 'utf-16be' ? 'be' : 'le';
  const firstZero = bytes.indexOf(0);
  return firstZero % 2 === 0 ? 'be' : 'le';
}

/** The text without its byte order mark; null when the bytes are not valid in the charset, or have control characters. */
export function textInCharset(bytes: Uint8Array, charset: Charset): string | null {
  const label = charset === 'utf16' ? `utf-16${utf16Order(bytes)}` : charset;
  try {
    const text = new TextDecoder(label, { fatal: true }).decode(bytes);
    return CONTROLS.test(text) ? null : text;
  } catch {
    return null;
  }
}
