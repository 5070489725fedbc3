import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { live, procedure } from './base/procedures';
import { createCluster } from './local';

const path = v.pipe(v.string(), v.minLength(1));
const named = v.object({ name: v.string() });
const started = v.object({ job: v.string() });

const openRequest = v.object({
  path,
  /** For the path of `sources.upload`: the file's own name, and when it was written, in ISO 8601. */
  upload: v.exactOptional(v.object({ name: v.string(), modifiedAt: v.pipe(v.string(), v.isoTimestamp()) })),
  /** The connection that it is a backup of. The snapshot gets its namespace. */
  origin: v.exactOptional(connectionRef),
});
export type OpenRequest = v.InferOutput<typeof openRequest>;

const cloneRequest = v.object({
  ...v.pick(createCluster, ['name', 'size']).entries,
  /** A snapshot file, or a connection: a cluster or an open snapshot. */
  source: v.union([v.object({ path }), v.object({ connection: connectionRef })]),
});
export type CloneRequest = v.InferOutput<typeof cloneRequest>;

/** The jobs of this area, see `jobs.ts`. */
export const snapshotsJobs = {
  /** `name` is the file's. The result is the ID of the connection. */
  openSnapshot: { about: named, steps: { reading: named }, result: v.object({ id: v.string() }) },
  /** `name` is the new cluster's. */
  cloneToLocal: {
    about: named,
    steps: { saving: v.object({}), restoring: v.object({ version: v.string() }) },
    result: v.object({ cluster: v.string() }),
  },
} as const;

/** Snapshot files as connections, and clones. A member's own `db` counts as a snapshot. */
export const snapshots = {
  /**
   * Starts the job that opens a file as a read-only connection, which `connections.watch` lists until it is closed or the engine ends.
   * A file that is open and has not changed keeps its connection. The job fails with SNAPSHOT_UNUSABLE or SNAPSHOT_CHANGED.
   */
  open: procedure.input(openRequest).output(started),
  /** Also deletes an upload. Does nothing when it is not open. */
  close: procedure.input(v.object({ id: v.string() })).output(v.void()),
  /** Opens a file as an unlisted connection that lasts until the stream ends, and sends its reference once. Fails as the job of `open`. */
  hold: live(v.object({ path }), connectionRef),
  /**
   * Starts the job that makes a local cluster with all data of the source, whatever its namespace. Writes nothing to the source. A
   * job that fails or is cancelled leaves nothing. It fails with NAME_TAKEN, CLONE_NEEDS_ETCD, and as a backup or a restore does.
   */
  clone: procedure.input(cloneRequest).output(started),
};
