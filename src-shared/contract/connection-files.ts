import * as v from 'valibot';
import { bytes } from './base/bytes';
import { failureValue } from './base/failures';
import { procedure } from './base/procedures';
import { remoteConnection } from './connections';

export const CONNECTION_FILE_LIMITS = { bytes: 4_000_000, connections: 500 } as const;

/** A connection without its secrets, as an export holds it. */
export const connectionSettings = v.pick(remoteConnection, [
  'name',
  'colour',
  'endpoints',
  'user',
  'tls',
  'roundTripMs',
  'access',
  'namespace',
  'route',
  'metricsUrls',
]);
export type ConnectionSettings = v.InferOutput<typeof connectionSettings>;

/** `name` is the name in the file. `settings` has the name and the access that the connection gets here. */
const listed = {
  name: v.string(),
  settings: connectionSettings,
  /** The saved connection that reaches the same keys as the same user; null when there is none. */
  savedAs: v.nullable(v.string()),
};

/** What importing would do with one connection of a file. */
const fileEntry = v.variant('kind', [
  v.object({
    kind: v.literal('ready'),
    ...listed,
    /** Whether the file has a password, a passphrase or a private key for it. */
    hasSecrets: v.boolean(),
  }),
  /** It would run a program: ssh, kubectl or sudo. It is never imported, but the user can save it by hand. */
  v.object({ kind: v.literal('runs'), ...listed }),
  /** It names a certificate or a key that cannot be read here. */
  v.object({ kind: v.literal('incomplete'), ...listed, failure: failureValue }),
  /** `field` is the path of the wrong field; '' when the entry is not a connection at all. */
  v.object({ kind: v.literal('invalid'), name: v.string(), field: v.string() }),
]);
export type FileEntry = v.InferOutput<typeof fileEntry>;

const importPreview = v.object({
  format: v.picklist(['quorate', 'workbench', 'etcdmanager']),
  entries: v.array(fileEntry),
});
export type ImportPreview = v.InferOutput<typeof importPreview>;

const file = {
  name: v.pipe(v.string(), v.maxLength(500)),
  content: v.pipe(bytes, v.maxLength(CONNECTION_FILE_LIMITS.bytes)),
};

export const connectionFiles = {
  /**
   * Lists the connections in a file of Quorate, etcd-workbench or etcdmanager. Saves nothing, and returns no secret.
   * NOT_TEXT, FILE_NEWER, CONNECTION_FILE_UNKNOWN, CONNECTION_FILE_DAMAGED, CONNECTION_FILE_TOO_LARGE.
   */
  preview: procedure.input(v.object(file)).output(importPreview),
  /**
   * Saves the entries at those positions of the preview, if they are `ready`. Never changes a saved connection, and asks
   * no endpoint. Each result has the failure that kept its connection from being saved. Fails as `preview`.
   */
  import: procedure
    .input(v.object({ ...file, chosen: v.array(v.number()) }))
    .output(v.array(v.object({ at: v.number(), name: v.string(), failure: v.nullable(failureValue) }))),
  /** The text of a file with those connections. It names certificates and keys by their paths, and holds no secret. */
  export: procedure.input(v.object({ ids: v.array(v.string()) })).output(v.object({ text: v.string() })),
};
