import {
  create,
  createFileRegistry,
  createRegistry,
  type DescMessage,
  fromBinary,
  type Registry,
} from '@bufbuild/protobuf';
import {
  type DescriptorProto,
  FieldDescriptorProto_Type,
  FieldDescriptorProtoSchema,
  FileDescriptorSetSchema,
} from '@bufbuild/protobuf/wkt';
import type { BoundMessage } from '../format/format';
import { UNKNOWN } from './wire';

/** The field that every message gets here, to carry its unknown fields through JSON. No schema may use this number. */
export const CARRIER = 19_999;
const KEPT_REGISTRIES = 16;
const registries = new Map<string, Registry>();

/** The type of a message, and the types that an `Any` in it may name. */
export interface BoundType {
  readonly type: DescMessage;
  readonly registry: Registry;
}

/** A descriptor set need not have names for JSON, and in proto2 two fields may share one. Then the fields keep their own names. */
function mendJsonNames({ field }: DescriptorProto): void {
  const names = new Set(field.map(({ jsonName }) => jsonName));
  if (names.has('') || names.size < field.length) for (const each of field) each.jsonName = each.name;
}

function prepareForJson(messages: readonly DescriptorProto[], scope: string): void {
  // The well-known types have a JSON of their own.
  if (scope === 'google.protobuf') return;
  for (const message of messages) {
    const { name, field, nestedType, options } = message;
    if (options?.mapEntry) continue;
    mendJsonNames(message);
    const type = FieldDescriptorProto_Type.BYTES;
    field.push(
      create(FieldDescriptorProtoSchema, {
        name: 'quorate_unknown',
        jsonName: UNKNOWN,
        number: CARRIER,
        type,
      }),
    );
    prepareForJson(nestedType, scope === '' ? name : `${scope}.${name}`);
  }
}

function registryOf(bytes: Uint8Array): Registry {
  const set = fromBinary(FileDescriptorSetSchema, bytes);
  for (const file of set.file) prepareForJson(file.messageType, file.package);
  // Extensions are left out: they stay among the unknown fields, and would be written twice.
  return createRegistry(...[...createFileRegistry(set)].filter(({ kind }) => kind === 'message'));
}

/** Builds the types of a schema at its first use. Throws when nothing is bound, or the schema lacks the type. */
export function boundType(message: BoundMessage | null): BoundType {
  if (!message) throw new TypeError();
  const registry = registries.get(message.id) ?? registryOf(message.set);
  if (registries.size > KEPT_REGISTRIES) registries.clear();
  registries.set(message.id, registry);
  const type = registry.getMessage(message.type);
  if (!type) throw new TypeError(message.type);
  return { type, registry };
}
