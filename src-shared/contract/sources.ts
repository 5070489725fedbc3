import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { folderParts } from './base/key-range';
import { count, decimal, int64 } from './base/numbers';
import { procedure } from './base/procedures';
import { exportFormats, formatOptions, importFormats } from './key-formats';

/** Keys, and folders with all that is in them. A folder is its prefix. */
const listed = v.object({ keys: v.array(bytes), folders: v.array(bytes) });
export type Listed = v.InferOutput<typeof listed>;

/** What the user took out of a selection again. */
const except = v.optional(listed);

/**
 * Keys that a user picked. For each key the nearest entry decides: its own, or else that of the longest folder around it.
 * Keys that do not exist at the source's revision are left out.
 */
const selection = v.variant('kind', [
  v.object({
    kind: v.literal('listed'),
    ...listed.entries,
    except,
    /** Only the keys that the tree shows with this filter; see `treeQuery`. */
    filter: v.optional(v.object({ text: bytes, ignoreCase: v.boolean() })),
  }),
  /** All hits of a search, by its ID. NOT_FOUND when it is no longer kept. */
  v.object({ kind: v.literal('search'), search: v.string(), except }),
]);
export type Selection = v.InferOutput<typeof selection>;

/** The keys of a connection that begin with `prefix`, which may be empty. With a selection, only those that are in both. */
export const connectionSource = v.object({
  kind: v.literal('connection'),
  connection: connectionRef,
  prefix: bytes,
  selection: v.optional(selection),
  /** The newest when omitted. */
  revision: v.optional(int64),
  /** Only these ranges. Without them, a user who may not read all gets what their roles grant. */
  within: folderParts,
});
export type ConnectionSource = v.InferOutput<typeof connectionSource>;

/** A file on the engine's machine. `name` is what the user calls it, which differs from the path for an upload. */
const keyFile = v.object({ path: v.string(), name: v.string() });
export type KeyFile = v.InferOutput<typeof keyFile>;

/** The keys of a file that begin with `prefix`; an empty one takes all. */
const fileSource = v.object({
  kind: v.literal('file'),
  file: keyFile,
  format: v.picklist(importFormats),
  options: v.optional(formatOptions),
  prefix: bytes,
});
export type FileSource = v.InferOutput<typeof fileSource>;

export const keySource = v.variant('kind', [connectionSource, fileSource]);
export type KeySource = v.InferOutput<typeof keySource>;

const recognised = v.object({
  /** null when no format fits. */
  format: v.nullable(v.picklist(importFormats)),
  /** Bytes. */
  size: count,
});

/** What a file holds, after all of it was read and checked. */
const fileSummary = v.object({
  keys: count,
  /** The prefix that was exported, if the file names it. */
  prefix: v.nullable(bytes),
  /** The longest beginning that all keys share. */
  common: bytes,
  /** The first few keys in byte order. */
  first: v.array(bytes),
  /** Entries that give no key, such as `null` in YAML. */
  skipped: count,
  /** Whether the file says that it has only some keys of its prefix. */
  isPartial: v.boolean(),
});
export type FileSummary = v.InferOutput<typeof fileSummary>;

const exportTarget = v.variant('kind', [
  /** An absolute path. A file that is there is replaced. */
  v.object({ kind: v.literal('path'), path: v.string() }),
  /** The engine keeps the file for a browser, which fetches it when the job is done. */
  v.object({ kind: v.literal('download'), name: v.string() }),
]);
export type ExportTarget = v.InferOutput<typeof exportTarget>;

const exportRequest = v.object({
  source: connectionSource,
  format: v.picklist(exportFormats),
  options: v.optional(formatOptions),
  /** With `mask`, each value that holds a secret is marked and masked. A file with such a value cannot be imported. */
  secrets: v.picklist(['include', 'mask']),
  target: exportTarget,
});
export type ExportRequest = v.InferOutput<typeof exportRequest>;

/** The jobs of this area, see `jobs.ts`. */
export const sourcesJobs = {
  /** `name` is the file's name or path. With `only`, the user may read just a part of what was asked for. */
  exportKeys: {
    about: v.object({ name: v.string() }),
    steps: { reading: v.object({ revision: v.string() }) },
    result: v.object({
      count,
      bytes: count,
      masked: count,
      revision: decimal,
      only: v.exactOptional(v.literal('permitted')),
    }),
  },
} as const;

/** What one call of an upload or a download carries. It takes under 20 s at 10 kB/s. Bytes. */
export const FILE_PIECE = 2 ** 17;

/** Sources of keys, and their export. */
export const sources = {
  /** Tells a file's format from its name and its beginning. */
  recognise: procedure.input(v.object({ file: keyFile })).output(recognised),
  /** Reads a whole file. KEY_FILE_DAMAGED, KEY_FILE_DUPLICATE, KEY_FILE_MASKED, KEY_FILE_NEWER, NOT_TEXT. */
  inspect: procedure.input(v.object({ source: fileSource })).output(fileSummary),
  /** How many keys a source has, and at which revision. */
  count: procedure
    .input(v.object({ source: connectionSource }))
    .output(v.object({ count, revision: decimal, isPartial: v.boolean() })),
  /** The first key whose value holds a secret; null when there is none. Reads the values up to that key. */
  findSecret: procedure.input(v.object({ source: connectionSource })).output(v.nullable(bytes)),
  /**
   * Adds the next piece to a file that a window sends; a null `path` begins one. The engine keeps it until
   * it ends, or until later files need the room. TRANSFER_GONE, DISK_FULL.
   */
  upload: procedure
    .input(v.object({ path: v.nullable(v.string()), bytes }))
    .output(v.object({ path: v.string() })),
  /** A piece of an export that was made for a download. An empty piece ends it, and deletes the file. TRANSFER_GONE. */
  download: procedure.input(v.object({ job: v.string(), offset: count })).output(bytes),
  /** Starts the job that writes a source to a file. The file gets its name only when it is complete. */
  export: procedure.input(exportRequest).output(v.object({ job: v.string() })),
};
