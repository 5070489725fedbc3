import { isDeepStrictEqual } from 'node:util';
import {
  byNumber,
  joined,
  NOTHING,
  recordOf,
  recordsOf,
  spliced,
  split,
  UNKNOWN,
  type WireRecord,
} from '../protobuf/wire';
import { notationOf } from './notations';
import { entryOf, readField, readValue, singleBody, unknownKeyOf } from './read';
import { bytesIn, scalars, wireOf } from './scalars';
import { type Mapping, sortedEntries, toJson, type Tree } from './tree';
import { type Field, fieldsOf } from './types';
import type { Path } from './yaml';

/*
 * YAML does not say which zeros an API server has stored, and each release stores others. So an object is not encoded
 * anew but patched: whatever reads as it did before keeps its bytes.
 */

/** A place in a tree that does not fit its type. `expected` is null for a field that the type lacks. */
export class WrongField extends Error {
  constructor(
    readonly path: Path,
    readonly expected: string | null,
  ) {
    super(path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('') || '.');
  }
}

function writeValue(type: string, tree: Tree, before: Buffer, path: Path): Uint8Array {
  const scalar = scalars[type];
  const notation = notationOf(type);
  if (scalar) {
    const body = scalar.write(tree);
    if (body) return body;
  } else if (notation) {
    const fields = notation.take(tree);
    if (fields) return writeMessage(type, new Map(Object.entries(fields)), before, path);
  } else if (tree instanceof Map) return writeMessage(type, tree, before, path);
  throw new WrongField(path, type === 'bytes' ? 'base64' : type);
}

function writeList({ number, type }: Field, tree: Tree, before: readonly WireRecord[], path: Path): Buffer {
  if (!Array.isArray(tree)) throw new WrongField(path, `[]${type}`);
  const stored = new Map(before.map(({ body, whole }) => [toJson(readValue(type, body)), whole]));
  const write = (item: Tree, index: number) =>
    stored.get(toJson(item)) ??
    recordOf(number, writeValue(type, item, before[index]?.body ?? NOTHING, [...path, index]), wireOf(type));
  return Buffer.concat(tree.map(write));
}

function writeMap({ number, type }: Field, tree: Tree, before: readonly WireRecord[], path: Path): Buffer {
  if (!(tree instanceof Map)) throw new WrongField(path, `map[string]${type}`);
  const stored = new Map(before.map((record) => [entryOf(record)[0], record]));
  const write = ([key, item]: [string, Tree]) => {
    const record = stored.get(key);
    const body = record ? entryOf(record)[1] : NOTHING;
    if (record && toJson(readValue(type, body)) === toJson(item)) return record.whole;
    const value = recordOf(2, writeValue(type, item, body, [...path, key]), wireOf(type));
    return recordOf(number, Buffer.concat([recordOf(1, Buffer.from(key)), value]));
  };
  return Buffer.concat(sortedEntries(tree).map(write));
}

function writeField(field: Field, tree: Tree, before: readonly WireRecord[], path: Path): Buffer {
  if (tree === null) return NOTHING;
  if (field.shape === 'list') return writeList(field, tree, before, path);
  if (field.shape === 'map') return writeMap(field, tree, before, path);
  return recordOf(
    field.number,
    writeValue(field.type, tree, singleBody(field, before), path),
    wireOf(field.type),
  );
}

/** The fields that change when the unknown ones of a message become those in `tree`. */
function unknownChanges(
  type: string,
  tree: Tree,
  before: readonly WireRecord[],
  path: Path,
): Map<number, Buffer> {
  const isUnknown = ({ number }: WireRecord) => !fieldsOf(type).has(number);
  const was = before.filter(isUnknown);
  const bytes = bytesIn(tree ?? '');
  if (bytes?.equals(joined(was))) return new Map();
  const is = bytes && recordsOf(bytes);
  if (!is?.every(isUnknown)) throw new WrongField(path, null);
  const changed = new Map(was.map(({ number }) => [number, NOTHING]));
  for (const [number, records] of byNumber(is)) changed.set(number, joined(records));
  return changed;
}

function writeFields(
  type: string,
  take: (name: string) => Tree,
  before: Buffer,
  path: Path,
  unknownKey: string,
): Buffer {
  const records = split(before);
  const stored = byNumber(records);
  const changed = unknownChanges(type, take(unknownKey), records, [...path, unknownKey]);
  for (const field of fieldsOf(type).values()) {
    const own = stored.get(field.number) ?? [];
    if (field.name === '') {
      const was = singleBody(field, own);
      const is = writeFields(field.type, take, was, path, unknownKeyOf(field));
      if (!is.equals(was)) changed.set(field.number, recordOf(field.number, is));
    } else {
      const tree = take(field.name);
      if (isDeepStrictEqual(tree, readField(field, own) ?? null)) continue;
      changed.set(field.number, writeField(field, tree, own, [...path, field.name]));
    }
  }
  return spliced(records, changed);
}

/** Patches the message `before` so that it reads as `mapping`. Throws `WrongField`. */
export function writeMessage(type: string, mapping: Mapping, before: Buffer, path: Path = []): Buffer {
  const left = new Set(mapping.keys());
  const take = (name: string) => (left.delete(name) ? (mapping.get(name) ?? null) : null);
  const message = writeFields(type, take, before, path, UNKNOWN);
  const [stray] = left;
  if (stray !== undefined) throw new WrongField([...path, stray], null);
  return message;
}
