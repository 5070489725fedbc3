import { isUtf8 } from 'node:buffer';
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { windows1252fromString } from '@exodus/bytes/single-byte.js';
import { utf16fromString } from '@exodus/bytes/utf16.js';
import { type Charset, hasUtf16Mark, textInCharset, utf16Order } from '@shared/values/charsets';
import { EncodeError, type Format } from '../format/format';

function decodeAs(charset: Charset, value: Buffer): Buffer {
  const text = textInCharset(value, charset);
  if (text === null) throw new EncodeError();
  return Buffer.from(text);
}

function utf8In(content: Buffer): string {
  if (!isUtf8(content)) throw new EncodeError();
  return content.toString();
}

/** Only a byte order mark makes it more than a guess. An edit keeps the mark and the byte order. */
export const utf16: Format = {
  language: null,
  detect(value) {
    if (hasUtf16Mark(value)) return 'likely';
    return value.length % 2 === 0 && (value.includes(0) || !isUtf8(value)) ? 'possible' : null;
  },
  decode: (value) => decodeAs('utf16', value),
  encode(content, before) {
    const mark = hasUtf16Mark(before) ? '\ufeff' : '';
    return Buffer.from(utf16fromString(mark + utf8In(content), `uint8-${utf16Order(before)}`));
  },
};

/** Nothing in the bytes names such a charset, so it is only offered. An edit fails at the first character that it lacks. */
function legacy(charset: Charset, encode: (text: string) => Uint8Array): Format {
  const isLacking = (character: string) => {
    try {
      return textInCharset(encode(character), charset) !== character;
    } catch {
      return true;
    }
  };
  return {
    language: null,
    detect: (value) => (isUtf8(value) ? null : 'possible'),
    decode: (value) => decodeAs(charset, value),
    encode(content) {
      const text = utf8In(content);
      const lacking = [...new Set(text.match(/\P{ASCII}/gu))].find(isLacking);
      if (lacking) throw new EncodeError(text.indexOf(lacking));
      return Buffer.from(encode(text));
    },
  };
}

export const gbk = legacy('gbk', createMultibyteEncoder('gbk'));
export const latin1 = legacy('latin1', windows1252fromString);
