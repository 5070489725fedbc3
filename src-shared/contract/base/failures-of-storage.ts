import * as v from 'valibot';

/** The failures of compaction, defragmentation and the comparison of hashes. See `failures.ts`. */
export const storageFailures = {
  /** A compaction or a defragmentation of the connection has not ended. */
  MAINTENANCE_RUNNING: v.object({}),
  /** A voter does not answer, knows no leader, or is stalled. */
  MEMBER_UNHEALTHY: v.object({ member: v.string() }),
  /** The member was defragmented, and then did not apply the leader's log in time. */
  MEMBER_NOT_CAUGHT_UP: v.object({ member: v.string() }),
  /** The call is meant for one member, and etcd's gRPC proxy would pass it to any. */
  THROUGH_PROXY: v.object({}),
  /** The members did not answer for the same span of revisions. */
  HASHES_NOT_COMPARABLE: v.object({}),
} as const;
