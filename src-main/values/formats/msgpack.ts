import { decode, encode, ExtData } from '@msgpack/msgpack';
import type { Format } from '../format/format';
import { fromJson, toJson } from './data-json';

/** A map whose first key is a word, or a list of such maps. Other bytes hardly begin like this and also end in time. */
const NAMED_FIELDS = /^([\x91-\x9f]|\xdc..|\xdd....)?([\x81-\x8f]|\xde..|\xdf....)(\xa1\w|[\xa2-\xbf]\w\w)/s;

/** MessagePack. It cannot keep float32, integers that are longer than they need be, other keys than strings, or extensions. */
export const msgpack: Format = {
  language: 'json',
  detect(value) {
    if ((value[0] ?? 0) < 0x80 || !isOneItem(value)) return null;
    return NAMED_FIELDS.test(value.toString('latin1', 0, 16)) ? 'likely' : 'possible';
  },
  decode: (value) => toJson(decode(value, { useBigInt64: true }), readable),
  encode: (content) => Buffer.from(encode(fromJson(content), { useBigInt64: true })),
};

function readable(part: unknown): unknown {
  if (part instanceof Date) return { $time: part.toISOString() };
  return part instanceof ExtData ? { $extension: part.type, data: part.data } : part;
}

/** For the heads from 0xc0 to 0xdf: the bytes of the length that follows, and the bytes that follow in any case. */
const LENGTH_BYTES = [
  0, 0, 0, 0, 1, 2, 4, 1, 2, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4,
];
const FIXED_BYTES = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17];
const [FIXMAP, FIXARRAY, FIXSTR, NIL, ARRAY16, MAP16] = [0x80, 0x90, 0xa0, 0xc0, 0xdc, 0xde];

/** Whether all lengths add up. The library allocates each array at its claimed length, which 30 kB can make gigabytes. */
function isOneItem(value: Buffer): boolean {
  let at = 0;
  for (let items = 1; items > 0; items--) {
    const head = value[at++] ?? 0;
    const lengthBytes = head < NIL ? 0 : (LENGTH_BYTES[head - NIL] ?? 0);
    if (at + lengthBytes > value.length) return false;
    if (head >= NIL) {
      const length = lengthBytes && value.readUIntBE(at, lengthBytes);
      at += lengthBytes + (FIXED_BYTES[head - NIL] ?? 0);
      if (head < ARRAY16) at += length;
      else items += head < MAP16 ? length : 2 * length;
    } else if (head >= FIXSTR) at += head - FIXSTR;
    else if (head >= FIXARRAY) items += head - FIXARRAY;
    else if (head >= FIXMAP) items += 2 * (head - FIXMAP);
  }
  return at === value.length;
}
