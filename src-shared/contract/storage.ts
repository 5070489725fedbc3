import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { count, int64 } from './base/numbers';
import { live, procedure, writing } from './base/procedures';
import { clusterId, readFrom } from './base/read-from';

/** The trend of a database's size. */
const growth = v.object({
  /** 0 when it does not grow. */
  bytesPerHour: v.number(),
  /** For how long the size was observed. */
  overMs: v.number(),
  /** When it reaches its quota at that rate; null without growth or quota. */
  fullInMs: v.nullable(v.number()),
});
export type Growth = v.InferOutput<typeof growth>;

/** The database of one member. Sizes are in bytes. */
const memberSpace = v.object({
  memberId: v.string(),
  name: v.string(),
  endpoint: v.string(),
  isLeader: v.boolean(),
  isLearner: v.boolean(),
  /** What counts against the quota. */
  size: v.number(),
  /** Live data and history. A defragmentation releases about the rest of `size`. */
  inUse: v.number(),
  /** null when `quotaSource` is `off` or `unknown`. */
  quota: v.nullable(v.number()),
  /** `settings`: those of a local cluster. `assumed`: etcd's default. `unknown`: the database is larger than that default. */
  quotaSource: v.picklist(['status', 'settings', 'metrics', 'assumed', 'off', 'unknown']),
  /** null until the size has been observed for a minute. */
  growth: v.nullable(growth),
});
export type MemberSpace = v.InferOutput<typeof memberSpace>;

const storageState = v.object({
  clusterId,
  /** The members that answer, in the order of the endpoints. */
  members: v.array(memberSpace),
  /** The names of the members that no endpoint leads to. */
  unreached: v.array(v.string()),
  /** Why no member should be defragmented now; null when the cluster is healthy. */
  hindrance: v.nullable(failureValue),
  /** The estimated room of the current values, by the latest scan of all keys; null without one. `at` is ISO 8601. */
  live: v.nullable(v.object({ bytes: v.number(), at: v.string() })),
});
export type StorageState = v.InferOutput<typeof storageState>;

const hashComparison = v.object({
  revision: int64,
  /** How many members vote. Those without a hash are behind, or could not be asked. */
  voters: count,
  hashes: v.array(v.object({ name: v.string(), hash: v.number() })),
  /** Whether the members run different versions of etcd, which can hash the same data differently. */
  isMixed: v.boolean(),
});
export type HashComparison = v.InferOutput<typeof hashComparison>;

/** About how many bytes of each member a compaction frees, at this revision and up to the next one that is listed. */
const compactionGain = v.object({ revision: int64, bytes: v.number() });
export type CompactionGain = v.InferOutput<typeof compactionGain>;

const one = { connection: connectionRef };
const started = v.object({ job: v.string() });

/** One compaction or defragmentation of a connection runs at a time; another fails with MAINTENANCE_RUNNING. */
export const storage = {
  /** Follows the members' status. Members before etcd 3.6 are also asked for their metrics, which have the quota. */
  watch: live(v.object(one), storageState),
  /** Asks the members now. */
  current: procedure.input(v.object(one)).output(storageState),
  /** The revisions that can be read, and where they were read. */
  revisions: procedure
    .input(v.object(one))
    .output(v.object({ oldest: int64, newest: int64, from: readFrom })),
  /** In the order of the revisions. Replays the whole history, so it is null where that would strain etcd, and in a namespace. */
  gains: procedure.input(v.object(one)).output(v.nullable(v.array(compactionGain))),
  /** Starts a job that discards the history of all keys before `revision`. */
  compact: writing(v.object({ ...one, revision: int64, from: v.optional(readFrom) }), ({ connection }) => ({
    action: 'compact',
    to: connection,
  })).output(started),
  /** Starts a job that defragments the voters one by one, the leader last. With `force`, an unhealthy cluster does not stop it. */
  defragment: writing(v.object({ ...one, clusterId, force: v.optional(v.boolean()) }), ({ connection }) => ({
    action: 'defragment',
    to: connection,
  })).output(started),
  /** Hashes the keys and history of each voter at one revision. Runs as a job, and returns when that has ended. */
  compareHashes: procedure.input(v.object(one)).output(hashComparison),
};

const ofMember = v.object({ member: v.string() });

export const storageJobs = {
  compact: {
    about: v.object({ revision: v.string() }),
    steps: { compacting: v.object({}) },
    result: v.object({}),
  },
  /** `count` members were defragmented. */
  defragment: {
    about: v.object({}),
    steps: {
      checking: v.object({}),
      follower: ofMember,
      leader: ofMember,
      catchingUp: ofMember,
      released: v.object({ member: v.string(), beforeBytes: v.number(), afterBytes: v.number() }),
    },
    result: v.object({ count, releasedBytes: v.number() }),
  },
  compareHashes: { about: v.object({}), steps: { hashing: ofMember }, result: v.object({ count }) },
} as const;
