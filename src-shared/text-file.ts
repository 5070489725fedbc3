import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-lite.js';

/**
 * The decoder for a file that begins with `start`: UTF-16 if a byte order mark says so, otherwise UTF-8. It drops the
 * mark. With `fatal`, it throws a TypeError for bytes that are not valid.
 */
export function textDecoderFor(start: Uint8Array, options: { readonly fatal: boolean }) {
  return new TextDecoder(getBOMEncoding(start) ?? 'utf-8', options);
}

/** The text of a user's file. Returns null if it is not valid, which the caller reports as NOT_TEXT. */
export function decodeTextFile(bytes: Uint8Array): string | null {
  try {
    const text = textDecoderFor(bytes, { fatal: true }).decode(bytes);
    // UTF-16 without its mark can be valid UTF-8, in which every other character is NUL.
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}
