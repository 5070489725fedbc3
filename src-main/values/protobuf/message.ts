import {
  type DescField,
  type DescMessage,
  fromBinary,
  fromJsonString,
  type JsonValue,
  toBinary,
  toJson,
} from '@bufbuild/protobuf';
import { isReflectMessage, reflect, type ReflectMessage } from '@bufbuild/protobuf/reflect';
import { EmptySchema } from '@bufbuild/protobuf/wkt';
import { errorText } from '../../base/failure';
import { checkSize, type Format, EncodeError } from '../format/format';
import { type BoundType, boundType, CARRIER } from './bound-type';
import { checkStrictly } from './strict';
import { byNumber, joined, recordOf, recordsOf, spliced, split, type WireRecord } from './wire';

/** Spaces for each level of the JSON. */
const INDENT = 2;

/** Visits a message and all messages in it, each with the field that carries its unknown fields. */
function eachCarrier(message: ReflectMessage, visit: (of: ReflectMessage, carrier: DescField) => void): void {
  for (const field of message.fields) {
    if (field.number === CARRIER) visit(message, field);
    if (!field.message || !message.isSet(field)) continue;
    const inner = field.fieldKind === 'message' ? [message.get(field)] : message.get(field).values();
    for (const each of inner) if (isReflectMessage(each)) eachCarrier(each, visit);
  }
}

function jsonOf(value: Buffer, { type, registry }: BoundType): string {
  const read = fromBinary(type, value);
  eachCarrier(reflect(type, read), (each, carrier) => {
    const $unknown = each.getUnknown();
    if ($unknown?.length)
      each.set(carrier, toBinary(EmptySchema, { $typeName: EmptySchema.typeName, $unknown }));
  });
  const json = toJson(type, read, { registry });
  // Each item repeats its names and its indentation. A text of a gigabyte aborts V8, which ends all threads.
  checkSize(minLength(json, 0));
  return JSON.stringify(json, null, INDENT);
}

/** The characters of indented JSON, without its punctuation and escapes. */
function minLength(json: JsonValue, depth: number): number {
  let length = depth * INDENT;
  if (typeof json !== 'object' || json === null) return length + String(json).length;
  if (Array.isArray(json)) for (const item of json) length += minLength(item, depth + 1);
  else for (const [name, item] of Object.entries(json)) length += name.length + minLength(item, depth + 1);
  return length;
}

/** Quotes the integers that `JSON.parse` would round. Protobuf's JSON takes every number as a string, too. */
function withExactIntegers(json: string): string {
  return json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[-+.\deE]+/g, (token) => {
    const digits = /^(-?\d{16,20})(?:\.0+)?$/.exec(token)?.[1];
    return digits && BigInt(digits) !== BigInt(Number(digits)) ? `"${digits}"` : token;
  });
}

function bytesOf(json: string, { type, registry }: BoundType): Buffer {
  try {
    // Finds a syntax error at its place in the text as it was typed.
    JSON.parse(json);
    const edited = fromJsonString(type, withExactIntegers(json), { registry });
    eachCarrier(reflect(type, edited), (each, carrier) => {
      const carried = each.get(carrier);
      each.clear(carrier);
      if (carried instanceof Uint8Array) each.setUnknown(fromBinary(EmptySchema, carried).$unknown ?? []);
    });
    return Buffer.from(toBinary(type, edited));
  } catch (error) {
    const detail = errorText(error).slice(0, 300);
    const at = error instanceof SyntaxError ? /position (\d+)/.exec(detail)?.[1] : undefined;
    throw new EncodeError(at === undefined ? null : Number(at), detail);
  }
}

const rewritten = (type: DescMessage, value: Buffer) => Buffer.from(toBinary(type, fromBinary(type, value)));

/** The items of a list or a map, each with its stored bytes if it reads as it did. */
function withStoredItems(
  items: readonly WireRecord[],
  stored: readonly WireRecord[],
  type: DescMessage,
): Buffer {
  const alike = new Map<string, Buffer[]>();
  for (const { whole } of [...stored].reverse()) {
    const reading = rewritten(type, whole).toString('latin1');
    if (!alike.has(reading)) alike.set(reading, []);
    alike.get(reading)?.push(whole);
  }
  return Buffer.concat(items.map(({ whole }) => alike.get(whole.toString('latin1'))?.pop() ?? whole));
}

/** The edited message, with the stored bytes of each unchanged field: writers differ in order, packing and zeros. */
function laidOutAs(before: Buffer, edited: Buffer, type: DescMessage): Buffer {
  const records = split(before);
  const stored = byNumber(records);
  const was = byNumber(split(rewritten(type, before)));
  const is = byNumber(split(edited));
  const changed = new Map<number, Buffer>();
  for (const number of new Set([...was.keys(), ...is.keys()])) {
    const now = joined(is.get(number));
    if (now.equals(joined(was.get(number)))) continue;
    const field = type.fields.find((each) => each.number === number);
    const [from, to] = [stored.get(number)?.[0], is.get(number)?.[0]];
    const isNested = field?.fieldKind === 'message' && !field.delimitedEncoding && from && to;
    if (isNested) changed.set(number, recordOf(number, laidOutAs(from.body, to.body, field.message)));
    else changed.set(number, withStoredItems(is.get(number) ?? [], stored.get(number) ?? [], type));
  }
  const result = spliced(records, changed);
  // A stored record that a later one overrode, as in a oneof, must not come back.
  return rewritten(type, result).equals(edited) ? result : edited;
}

/** Protobuf by the message type that is bound to the key, as protobuf's standard JSON. */
export const message = {
  language: 'json',
  detect: (value, context) => (context.message && recordsOf(value) ? 'certain' : null),
  decode(value, context) {
    const json = jsonOf(value, boundType(context.message));
    checkSize(Buffer.byteLength(json));
    return Buffer.from(json);
  },
  encode(content, before, context) {
    const bound = boundType(context.message);
    const json = content.toString();
    const edited = bytesOf(json, bound);
    checkStrictly(json, bound);
    return laidOutAs(before, edited, bound.type);
  },
  fact: (_, context) => context.message && { is: 'message', type: context.message.type.slice(0, 253) },
} satisfies Format;
