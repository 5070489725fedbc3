import { WireType } from '@bufbuild/protobuf/wire';
import { bodyAt, byNumber, checkDepth, joined, split, UNKNOWN, type WireRecord } from '../protobuf/wire';
import { notationOf } from './notations';
import { scalars, wireOf } from './scalars';
import type { Mapping, Tree } from './tree';
import { type Field, fieldsOf } from './types';

/** The key for the unknown fields of an inlined message, which shares its mapping with its parent. */
export function unknownKeyOf(inlined: Field): string {
  return `${UNKNOWN}.${inlined.type}`;
}

/** What kubectl shows for the body of a scalar or a message. */
export function readValue(type: string, body: Buffer, depth = 0): Tree {
  const scalar = scalars[type];
  if (scalar) return scalar.read(body);
  const fields = readMessage(type, body, depth + 1);
  const notation = notationOf(type);
  return notation ? notation.show(fields) : fields;
}

/** The key and the encoded value of an entry of a map. */
export function entryOf({ body }: WireRecord): [string, Buffer] {
  const entry = split(body);
  return [bodyAt(entry, 1).toString(), bodyAt(entry, 2)];
}

/** When a field is stored several times, messages are merged and the last scalar counts. */
export function singleBody({ type, number }: Field, records: readonly WireRecord[]): Buffer {
  return records.length < 2 || type in scalars
    ? bodyAt(records, number)
    : Buffer.concat(records.map(({ body }) => body));
}

/** What kubectl shows for the records of a field; undefined when it leaves the field out. */
export function readField(field: Field, records: readonly WireRecord[], depth = 0): Tree | undefined {
  const { type, shape, empty } = field;
  if (records.length === 0) return empty === 'null' ? null : undefined;
  const expected = shape === 'map' ? WireType.LengthDelimited : wireOf(type);
  if (records.some(({ wire }) => wire !== expected)) throw new SyntaxError(field.name);
  if (shape === 'list') return records.map(({ body }) => readValue(type, body, depth));
  if (shape === 'map')
    return new Map(records.map(entryOf).map(([key, body]) => [key, readValue(type, body, depth)]));
  const value = readValue(type, singleBody(field, records), depth);
  return empty === 'hidden' && !value ? undefined : value;
}

/** The fields of a message by their names in YAML. Throws for bytes that are not of that type. */
export function readMessage(type: string, body: Buffer, depth = 0, unknownKey = UNKNOWN): Mapping {
  checkDepth(depth);
  const fields = fieldsOf(type);
  const records = split(body);
  const stored = byNumber(records);
  const mapping: Mapping = new Map();
  for (const field of fields.values()) {
    const own = stored.get(field.number) ?? [];
    if (field.name === '') {
      const inlined = readMessage(field.type, singleBody(field, own), depth + 1, unknownKeyOf(field));
      for (const [name, value] of inlined) mapping.set(name, value);
    } else {
      const value = readField(field, own, depth);
      if (value !== undefined) mapping.set(field.name, value);
    }
  }
  const unknown = records.filter(({ number }) => !fields.has(number));
  if (unknown.length > 0) mapping.set(unknownKey, joined(unknown).toString('base64'));
  return mapping;
}
