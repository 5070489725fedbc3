import { basename } from 'node:path/posix';
import { create } from '@bufbuild/protobuf';
import * as wkt from '@bufbuild/protobuf/wkt';
import type { SchemaFile } from '@shared/contract/schemas';
import protobuf from 'protobufjs';
import { errorText } from '../../base/failure';
import { refused } from './refusal';

/*
 * protobufjs only parses here: its decoders are code that it generates from a schema, and must not run.
 * All sources become one file of edition 2023, where each field states what its own syntax implied. A package becomes a
 * message without fields, which gives its types the same full names and needs no order of imports.
 */

const { FieldDescriptorProto_Type: Type, FieldDescriptorProto_Label: Label } = wkt;
const { EXPLICIT, IMPLICIT, LEGACY_REQUIRED } = wkt.FeatureSet_FieldPresence;
const { PACKED, EXPANDED } = wkt.FeatureSet_RepeatedFieldEncoding;
const { DELIMITED, LENGTH_PREFIXED } = wkt.FeatureSet_MessageEncoding;

function typeOf(name: string, resolved: protobuf.Field['resolvedType']) {
  if (resolved)
    return {
      type: resolved instanceof protobuf.Enum ? Type.ENUM : Type.MESSAGE,
      typeName: resolved.fullName,
    };
  const types = Object.values(Type).filter((each) => typeof each === 'number');
  return { type: types.find((each) => Type[each] === name.toUpperCase()) ?? Type.BYTES };
}

const entryName = (map: protobuf.FieldBase) => `${map.name}_Entry`;

function entryOf(map: protobuf.MapField): wkt.DescriptorProto {
  return create(wkt.DescriptorProtoSchema, {
    name: entryName(map),
    options: { mapEntry: true },
    field: [
      { name: 'key', number: 1, ...typeOf(map.keyType, null) },
      { name: 'value', number: 2, ...typeOf(map.type, map.resolvedType) },
    ],
  });
}

function fieldOf(field: protobuf.Field, { fullName, oneofsArray }: protobuf.Type): wkt.FieldDescriptorProto {
  const features = {
    fieldPresence: field.required ? LEGACY_REQUIRED : field.hasPresence ? EXPLICIT : IMPLICIT,
    repeatedFieldEncoding: field.packed ? PACKED : EXPANDED,
    messageEncoding: field.delimited && !field.map ? DELIMITED : LENGTH_PREFIXED,
  };
  return create(wkt.FieldDescriptorProtoSchema, {
    name: field.protoName,
    jsonName: field.jsonName,
    number: field.id,
    label: field.repeated || field.map ? Label.REPEATED : Label.OPTIONAL,
    ...(field.map
      ? { type: Type.MESSAGE, typeName: `${fullName}.${entryName(field)}` }
      : typeOf(field.type, field.resolvedType)),
    ...(field.partOf && { oneofIndex: oneofsArray.indexOf(field.partOf) }),
    options: { features },
  });
}

function messageOf(scope: protobuf.NamespaceBase): wkt.DescriptorProto {
  const message = create(wkt.DescriptorProtoSchema, {
    name: scope.name,
    nestedType: scope.nestedArray.filter((each) => each instanceof protobuf.Namespace).map(messageOf),
    enumType: scope.nestedArray
      .filter((each) => each instanceof protobuf.Enum)
      .map(({ name, values }) => ({
        name,
        value: Object.entries(values).map(([name, number]) => ({ name, number })),
      })),
  });
  if (!(scope instanceof protobuf.Type)) return message;
  message.oneofDecl = scope.oneofsArray.map(({ name }) => create(wkt.OneofDescriptorProtoSchema, { name }));
  for (const field of scope.fieldsArray.filter(({ declaringField }) => !declaringField)) {
    message.field.push(fieldOf(field, scope));
    if (field instanceof protobuf.MapField) message.nestedType.push(entryOf(field));
  }
  return message;
}

/** Adds a file to `root`, and returns its imports. */
function parseInto(root: protobuf.Root, { name, content }: SchemaFile): string[] {
  const source = new TextDecoder().decode(content);
  try {
    return protobuf.parse(source, root, { keepCase: true }).imports ?? [];
  } catch (error) {
    throw refused('syntax', name, errorText(error));
  }
}

/** Compiles .proto files. An import may be missing while no type of it is used, as with gogo.proto. SCHEMA_REFUSED. */
export function fromSources(files: readonly SchemaFile[]): wkt.FileDescriptorProto {
  const root = new protobuf.Root();
  const missing: string[] = [];
  for (const path of new Set(files.flatMap((file) => parseInto(root, file)))) {
    const builtIn = protobuf.common.get(path)?.nested;
    const isChosen = files.some(({ name }) => basename(name) === basename(path));
    if (builtIn && !(isChosen && root.lookup('.google.protobuf'))) root.addJSON(builtIn);
    else if (!isChosen) missing.push(path);
  }
  // These extend messages that are not here, mostly to declare options.
  root.deferred = [];
  try {
    root.resolveAll();
  } catch (error) {
    throw refused(missing.length > 0 ? 'import' : 'invalid', missing.join(', '), errorText(error));
  }
  const { nestedType: messageType, enumType } = messageOf(root);
  return create(wkt.FileDescriptorProtoSchema, {
    name: 'sources.proto',
    syntax: 'editions',
    edition: wkt.Edition.EDITION_2023,
    messageType,
    enumType,
  });
}
