import { create, createFileRegistry, fromBinary, toBinary } from '@bufbuild/protobuf';
import {
  type DescriptorProto,
  type FileDescriptorProto,
  FileDescriptorSetSchema,
} from '@bufbuild/protobuf/wkt';
import { type CompiledSchema, MAX_SCHEMA, type SchemaFile } from '@shared/contract/schemas';
import { errorText, isFailure } from '../../base/failure';
import { type Refusal, refused } from './refusal';
import { isSource } from './source-text';
import { fromSources } from './sources';

function filesOfSet({ name, content }: SchemaFile): FileDescriptorProto[] {
  try {
    return fromBinary(FileDescriptorSetSchema, content, { readUnknownFields: false }).file;
  } catch {
    throw refused('no-set', name);
  }
}

/** The files of descriptor sets, each once and after its imports, without their comments. */
function fromSets(sets: readonly SchemaFile[]): FileDescriptorProto[] {
  const files = new Map(sets.flatMap(filesOfSet).map((file) => [file.name, file]));
  const seen = new Set<string>();
  function withImports(name: string): FileDescriptorProto[] {
    if (seen.has(name)) return [];
    seen.add(name);
    const file = files.get(name);
    if (!file) throw refused('import', name);
    delete file.sourceCodeInfo;
    return [...file.dependency.flatMap(withImports), file];
  }
  return [...files.keys()].flatMap(withImports);
}

/** The full names that the fields of a message refer to, also as the values of maps. */
function typesOfFields({ field, nestedType }: DescriptorProto): string[] {
  const ofMaps = nestedType.flatMap((each) => (each.options?.mapEntry ? each.field : []));
  return [...field, ...ofMaps].map(({ typeName }) => typeName);
}

/** The length of the longest full name within a scope of that length. */
function longestIn(messages: readonly DescriptorProto[], scope: number): number {
  return messages.reduce((max, { name, nestedType }) => {
    const own = scope + (scope > 0 ? 1 : 0) + name.length;
    return Math.max(max, longestIn(nestedType, own));
  }, scope);
}

function compiled(files: readonly SchemaFile[]): CompiledSchema {
  const size = files.reduce((sum, { content }) => sum + content.length, 0);
  if (size > MAX_SCHEMA.bytes || files.length > MAX_SCHEMA.files) throw refused('too-large');
  const sources = files.filter(isSource);
  const sets = files.filter((file) => !sources.includes(file));
  const set = create(FileDescriptorSetSchema, { file: [fromSources(sources), ...fromSets(sets)] });
  if (set.file.some((file) => longestIn(file.messageType, file.package.length) > MAX_SCHEMA.name))
    throw refused('too-large');
  const messages = [...createFileRegistry(set)].filter((each) => each.kind === 'message');
  // A full name repeats its package, so 200 kB of files can make hundreds of megabytes.
  const names = messages.flatMap(({ typeName, proto }) => [typeName, ...typesOfFields(proto)]);
  if (names.reduce((sum, name) => sum + name.length, 0) > MAX_SCHEMA.bytes) throw refused('too-large');
  const types = messages.flatMap(({ typeName, fields }) => (fields.length > 0 ? typeName : []));
  if (types.length === 0) throw refused('empty');
  return { set: toBinary(FileDescriptorSetSchema, set), types: types.sort() };
}

/** Makes one descriptor set of the user's files. A refusal is returned, because a thread can only throw bugs. */
export function compile(files: readonly SchemaFile[]): CompiledSchema | Refusal {
  try {
    return compiled(files);
  } catch (error) {
    const failure = isFailure(error) ? error.value : null;
    return failure?.code === 'SCHEMA_REFUSED' ? failure.data : refused('invalid', '', errorText(error)).data;
  }
}
