import { isUtf8 } from 'node:buffer';
import { type Language, SMALL_TEXT, type ValueStart } from '@shared/contract/values';
import { maskedStart, maskedValue } from '../../base/secrets/verdict';
import { textOf } from '../format/preview';

/** About a screen, and a quarter of what `maskedStart` judges. Bytes. */
const SHOWN = 4096;
/** A word of base64, or a value before its name, that is so long that only what follows may give it away as a secret. */
const LONG_RUN = /(?<![\w+/=.\s-])[\w+/=.\s-]{4096}|"value"\s*:\s*"(?:[^"\\]|\\.){4096}|- value: [^\n]{4096}/;

/** What a window may show of a large content before it has all of it; null for a small one, and for one that may begin with a secret. */
export function startOf(key: Uint8Array, content: Buffer, language: Language | null): ValueStart | null {
  if (content.length <= SMALL_TEXT) return null;
  const isText = isUtf8(content);
  const judged = isText ? textOf(firstOf(content, 2 * SHOWN + 1024)) : null;
  const mask = judged === null || LONG_RUN.test(judged) ? maskedValue : maskedStart;
  if (mask(key, content) !== null) return null;
  return { content: new Uint8Array(isText ? firstOf(content, SHOWN) : content.subarray(0, SHOWN)), language };
}

/** The whole characters among the first bytes of UTF-8. */
function firstOf(text: Buffer, bytes: number): Buffer {
  let end = bytes;
  while ((text.readUInt8(end) & 0xc0) === 0x80) end--;
  return text.subarray(0, end);
}
