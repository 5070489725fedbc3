import { asBuffer } from '../../base/bytes/buffer';
import { EncodeError } from '../format/format';
import { JsonBytes } from './json-bytes';
import { checkUniqueNames } from '../format/unique-keys';

/*
 * The data of MessagePack and CBOR as JSON. Integers keep all digits, 2.0 stays a float, and bytes are `{"$bytes": "<hex>"}`.
 * What else JSON cannot say is written so that it can be read; the rule for saving then makes the value read-only.
 */

/** Data with more levels is refused. */
export const MAX_DEPTH = 100;
const BYTES = '$bytes';
/** Marks an integer on its way through `JSON.parse`, which would round it. */
const INTEGER = '\u0000integer';
const FLOAT = '\u0000float';

/** A number that is stored as a float, even if it has no fraction. */
export class Float {
  constructor(readonly value: number) {}
}

/** Writes data on one line. `replace` is asked about each part that is an object, keys included. */
export function toJson(data: unknown, replace: (part: unknown) => unknown): Buffer {
  const out = new JsonBytes();
  function write(given: unknown, depth: number): void {
    if (depth > MAX_DEPTH) throw new EncodeError();
    const part = typeof given === 'object' ? replace(given) : given;
    if (typeof part === 'string') out.string(part);
    else if (typeof part !== 'object' || part === null) out.ascii(scalarText(part));
    else if (Array.isArray(part)) writeList(part, depth + 1);
    else if (part instanceof Float) out.ascii(floatText(part.value));
    else if (part instanceof Uint8Array) out.ascii(bytesText(part));
    else writeMap(part, depth + 1);
  }
  function writeList(items: readonly unknown[], depth: number): void {
    out.ascii('[');
    for (const item of items) {
      write(item, depth);
      out.ascii(',');
    }
    out.close(']');
  }
  function writeMap(map: object, depth: number): void {
    out.ascii('{');
    if (map instanceof Map) for (const [key, item] of map) writeEntry(key, item, depth);
    else for (const key of Object.keys(map)) writeEntry(key, Reflect.get(map, key), depth);
    out.close('}');
  }
  function writeEntry(key: unknown, item: unknown, depth: number): void {
    const start = out.length;
    write(key, depth);
    out.quoteFrom(start);
    out.ascii(':');
    write(item, depth);
    out.ascii(',');
  }
  write(data, 0);
  return out.end();
}

/** Bytes as JSON. */
export function bytesText(bytes: Uint8Array): string {
  return `{"${BYTES}":"${asBuffer(bytes).toString('hex')}"}`;
}

/** A float as JSON that does not look like an integer. */
export function floatText(value: number): string {
  if (!Number.isInteger(value)) return scalarText(value);
  return Object.is(value, -0) ? '-0.0' : scalarText(value).replace(/^-?\d+$/, '$&.0');
}

function scalarText(part: unknown): string {
  const isBare = typeof part === 'bigint' || typeof part === 'boolean' || Number.isFinite(part);
  const text = String(part);
  return isBare || part === null ? text : JSON.stringify(text);
}

/** Reads what `toJson` wrote. Integers beyond 32 bits are bigints, and 2.0 is a `Float`. `revive` is asked about each part last. */
export function fromJson(content: Buffer, revive: (part: unknown) => unknown): unknown {
  const text = content.toString();
  // Its error speaks of the text that the user sees.
  JSON.parse(text);
  checkUniqueNames(text);
  const marked = text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token, at: number) => {
    // UTF-8 has no form for half a surrogate pair.
    if (/\\ud/i.test(token) && /\p{Cs}/u.test(String(JSON.parse(token)))) throw new EncodeError(at);
    if (/^-?\d+$/.test(token)) return token.length < 10 ? token : JSON.stringify({ [INTEGER]: token });
    // The libraries would write 1e999 as infinity, and 2.0 as an integer.
    if (Math.abs(Number(token)) === Infinity) throw new EncodeError(at, token);
    return Number.isInteger(Number(token)) ? JSON.stringify({ [FLOAT]: token }) : token;
  });
  return JSON.parse(marked, (name, part: unknown) => {
    if ([INTEGER, FLOAT, BYTES].includes(name)) return part;
    if (!(part instanceof Object)) return revive(part);
    if (FLOAT in part) return revive(new Float(Number(part[FLOAT])));
    if (INTEGER in part) return integerOf(String(part[INTEGER]), text);
    return BYTES in part && Object.keys(part).length === 1 ? bytesOf(String(part[BYTES])) : revive(part);
  });
}

function integerOf(digits: string, text: string): number | bigint {
  const integer = BigInt(digits);
  if (integer < -(2n ** 63n) || integer >= 2n ** 64n) throw new EncodeError(text.indexOf(digits), digits);
  return integer < -(2n ** 31n) || integer >= 2n ** 32n ? integer : Number(integer);
}

function bytesOf(hex: string): Uint8Array {
  const bytes = Buffer.from(hex, 'hex');
  if (2 * bytes.length !== hex.length) throw new EncodeError(null, BYTES);
  return new Uint8Array(bytes);
}
