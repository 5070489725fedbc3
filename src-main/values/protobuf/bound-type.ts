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

function addCarriers(messages: readonly DescriptorProto[], scope: string): void {
  // The well-known types have a JSON of their own.
  if (scope === 'google.protobuf') return;
  for (const { name, field, nestedType, options } of messages) {
    if (options?.mapEntry) continue;
    const type = FieldDescriptorProto_Type.BYTES;
    field.push(
      create(FieldDescriptorProtoSchema, {
        name: 'quorate_unknown',
        jsonName: UNKNOWN,
        number: CARRIER,
        type,
      }),
    );
    addCarriers(nestedType, scope === '' ? name : `${scope}.${name}`);
  }
}

function registryOf(bytes: Uint8Array): Registry {
  const set = fromBinary(FileDescriptorSetSchema, bytes);
  for (const file of set.file) addCarriers(file.messageType, file.package);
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
