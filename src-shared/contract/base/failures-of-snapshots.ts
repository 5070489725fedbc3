/** The failures of snapshots. See `failures.ts`. */
export const snapshotFailures = {} as const;
