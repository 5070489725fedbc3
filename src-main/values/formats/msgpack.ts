import { encode, ExtData } from '@msgpack/msgpack';
import { once } from '@shared/values/once';
import { asBuffer } from '../../base/bytes/buffer';
import type { Format } from '../format/format';
import { Float, fromJson } from './data-json';
import { Head, msgpackToJson } from './msgpack-json';

/** A map whose first key is a word, or a list of such maps. Other bytes hardly begin like this and also end in time. */
const NAMED_FIELDS = /^([\x91-\x9f]|\xdc..|\xdd....)?([\x81-\x8f]|\xde..|\xdf....)(\xa1\w|[\xa2-\xbf]\w\w)/s;

/** The library cannot tell 2.0 from 2, so such a float passes through it as an extension of a reserved type. */
const FLOAT_TYPE = -128;
const [FLOAT64, FLOAT_EXTENSION] = [Buffer.of(0xcb), Buffer.of(0xd7, FLOAT_TYPE)];

/** MessagePack. It cannot keep float32, integers that are longer than they need be, other keys than strings, or extensions. */
export const msgpack: Format = {
  language: 'json',
  detect: once((value: Buffer) => {
    if ((value[0] ?? 0) < 0x80 || !isOneItem(value)) return null;
    return NAMED_FIELDS.test(value.toString('latin1', 0, 16)) ? 'likely' : 'possible';
  }),
  decode: msgpackToJson,
  encode(content) {
    const encoded = encode(fromJson(content, writable), { useBigInt64: true });
    return withFloatHeads(asBuffer(encoded));
  },
};

/** Turns those extensions back into floats. */
function withFloatHeads(value: Buffer): Buffer {
  const parts: Buffer[] = [];
  let taken = 0;
  isOneItem(value, (at) => {
    if (value[at] !== FLOAT_EXTENSION[0]) return;
    parts.push(value.subarray(taken, at), FLOAT64);
    taken = at + FLOAT_EXTENSION.length;
  });
  return Buffer.concat([...parts, value.subarray(taken)]);
}

function writable(part: unknown): unknown {
  if (!(part instanceof Float)) return part;
  const data = Buffer.alloc(8);
  data.writeDoubleBE(part.value);
  return new ExtData(FLOAT_TYPE, data);
}

/** For the heads from 0xc0 to 0xdf: the bytes of the length that follows, and the bytes that follow in any case. */
const LENGTH_BYTES = [
  0, 0, 0, 0, 1, 2, 4, 1, 2, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4,
];
const FIXED_BYTES = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17];

/** Whether all lengths add up. */
function isOneItem(value: Buffer, onHead: (at: number) => void = () => undefined): boolean {
  let at = 0;
  for (let items = 1; items > 0; items--) {
    onHead(at);
    const head = value[at++] ?? 0;
    const lengthBytes = head < Head.nil ? 0 : (LENGTH_BYTES[head - Head.nil] ?? 0);
    if (at + lengthBytes > value.length) return false;
    if (head >= Head.nil) {
      const length = lengthBytes && value.readUIntBE(at, lengthBytes);
      at += lengthBytes + (FIXED_BYTES[head - Head.nil] ?? 0);
      if (head < Head.array16) at += length;
      else items += head < Head.map16 ? length : 2 * length;
    } else if (head >= Head.fixstr) at += head - Head.fixstr;
    else if (head >= Head.fixarray) items += head - Head.fixarray;
    else if (head >= Head.fixmap) items += 2 * (head - Head.fixmap);
  }
  return at === value.length;
}
