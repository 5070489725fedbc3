import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { procedure } from './base/procedures';
import { connectionNamespace } from './connections';

const path = v.pipe(v.string(), v.minLength(1));

/** Snapshot files as connections. `connections.watch` lists the open ones. */
export const snapshots = {
  /**
   * Opens a snapshot, or the database of a data folder, as a read-only connection until it is closed or the engine ends. A file that
   * is open with that namespace, and has not changed, keeps its connection. `origin` is the connection that it is a backup of.
   */
  open: procedure
    .input(v.object({ path, namespace: connectionNamespace, origin: v.nullable(connectionRef) }))
    .output(connectionRef),
  /** Does nothing when it is not open. */
  close: procedure.input(v.object({ id: v.string() })).output(v.void()),
};

export const snapshotsJobs = {} as const;
