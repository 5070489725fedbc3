import * as v from 'valibot';
import { bytes, MAX_PATH } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { live, procedure } from './base/procedures';

/** How many files a schema may have, how many bytes they may have together, and how many characters a name may have. */
export const MAX_SCHEMA = { files: 2000, bytes: 4 * 2 ** 20, name: 1024 };

const name = v.pipe(v.string(), v.nonEmpty(), v.maxLength(MAX_SCHEMA.name));
const partOfKey = v.pipe(bytes, v.maxLength(MAX_PATH));

/** The source of a schema when its name ends in `.proto`, else a descriptor set. */
const schemaFile = v.object({ name, content: bytes });
export type SchemaFile = v.InferOutput<typeof schemaFile>;

/** A FileDescriptorSet with all its imports, and the full names of its messages. */
const compiledSchema = v.object({ set: bytes, types: v.array(v.string()) });
export type CompiledSchema = v.InferOutput<typeof compiledSchema>;

/** The keys that start and end with these bytes; each may be empty. */
const boundKeys = v.object({ prefix: partOfKey, suffix: partOfKey });
export type BoundKeys = v.InferOutput<typeof boundKeys>;

/** The message type of some keys. `schema` is a hash of its descriptor set. */
const binding = v.object({ ...boundKeys.entries, type: name, schema: v.string() });
export type Binding = v.InferOutput<typeof binding>;

/** `problem` is FILE_NEWER or FILE_SET_ASIDE when the saved bindings could not be read. */
const bindingsState = v.object({ bindings: v.array(binding), problem: v.nullable(failureValue) });
export type BindingsState = v.InferOutput<typeof bindingsState>;

const ofKeys = { connection: connectionRef, ...boundKeys.entries };

/** The user's protobuf schemas. They stay on this machine; no procedure asks the cluster. */
export const schemas = {
  /** In the order in which they are tried: the longest prefix first, then the longest suffix. */
  bindings: live(v.object({ connection: connectionRef }), bindingsState),
  /** Reads files, and keeps nothing. SCHEMA_REFUSED, NOT_TEXT. */
  compile: procedure.input(v.object({ files: v.array(schemaFile) })).output(compiledSchema),
  /** Replaces the binding of the same keys. NOT_FOUND, SCHEMA_REFUSED, FILE_NEWER, and the failures of a disk. */
  add: procedure.input(v.object({ ...ofKeys, type: name, set: bytes })).output(v.void()),
  remove: procedure.input(v.object(ofKeys)).output(v.void()),
};
