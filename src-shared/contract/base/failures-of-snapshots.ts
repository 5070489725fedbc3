import * as v from 'valibot';

/** The failures of snapshots. See `failures.ts`. */
export const snapshotFailures = {
  /** No installed etcd can run data of that minor version. */
  CLONE_NEEDS_ETCD: v.object({ version: v.string() }),
} as const;
