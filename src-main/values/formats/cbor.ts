import { isUtf8 } from 'node:buffer';
import { decode, encode, encodedNumber, getEncoded, Simple, Tag } from 'cbor2';
import { asBuffer } from '../../base/bytes/buffer';
import type { Format } from '../format/format';
import { Float, fromJson, toJson } from './data-json';

/** The tag that says "this is CBOR". */
const MAGIC = Buffer.from('d9d9f7', 'hex');
/** A map whose first key is a word, or a list of such maps. */
const NAMED_FIELDS =
  /^([\x81-\x97\x9f]|\x98.|\x99..)?([\xa1-\xb7\xbf]|\xb8.|\xb9..)(\x61\w|[\x62-\x77]\w\w)/s;
/** A map after the magic whose first key is a byte string: Kubernetes writes every string as one. */
const KUBERNETES = /^\xd9\xd9\xf7([\xa1-\xb7]|\xb8.)[\x41-\x58]/s;

const isFloatHead = (byte = 0) => byte >= 0xf9 && byte <= 0xfb;
const startOf = (value: Buffer) => value.toString('latin1', 0, 16);
const magicOf = (value: Buffer) => (MAGIC.equals(value.subarray(0, MAGIC.length)) ? MAGIC : Buffer.alloc(0));

/** RFC 8949. It cannot keep tags, indefinite lengths, numbers that are longer than they need be, or other keys than strings. */
export const cbor: Format = {
  language: 'json',
  detect(value) {
    if (magicOf(value) === MAGIC) return 'certain';
    if (NAMED_FIELDS.test(startOf(value))) return 'likely';
    return (value[0] ?? 0) >= 0x80 ? 'possible' : null;
  },
  decode(value) {
    // Only a boxed number tells whether it was a float. Boxes take time.
    const boxed = value.some(isFloatHead);
    const data = decode(value.subarray(magicOf(value).length), {
      preferMap: true,
      ignoreGlobalTags: true,
      boxed,
    });
    return toJson(data, KUBERNETES.test(startOf(value)) ? bytesAsString : readable);
  },
  encode(content, before) {
    const data = KUBERNETES.test(startOf(before))
      ? fromJson(content, stringAsBytes)
      : fromJson(content, writable);
    return Buffer.concat([magicOf(before), encode(data)]);
  },
};

function readable(part: unknown): unknown {
  if (part instanceof Number && isFloatHead(getEncoded(part)?.[0])) return new Float(part.valueOf());
  if (part instanceof Number || part instanceof String || part instanceof BigInt) return part.valueOf();
  if (part instanceof Simple) return { $simple: part.value };
  return part instanceof Tag ? { $tag: part.tag, value: part.contents } : part;
}

function bytesAsString(part: unknown): unknown {
  return part instanceof Uint8Array && isUtf8(part) ? asBuffer(part).toString() : readable(part);
}

function stringAsBytes(part: unknown): unknown {
  return typeof part === 'string' ? new TextEncoder().encode(part) : writable(part, stringAsBytes);
}

/** Objects become maps: the library would take a field named `constructor` or `toJSON` for the object's own. */
function writable(part: unknown, keyOf = (name: string): unknown => name): unknown {
  if (part instanceof Float) return encodedNumber(part.value, 'f');
  if (!(part instanceof Object) || Array.isArray(part)) return part;
  return new Map(Object.entries(part).map(([name, entry]) => [keyOf(name), entry]));
}
