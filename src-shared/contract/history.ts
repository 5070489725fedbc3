import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { count, decimal, int64 } from './base/numbers';
import { list, live, procedure } from './base/procedures';
import { readFrom } from './base/read-from';
import { valuePreview } from './values';

/** The revisions that can be read. `oldest` is that of the last compaction, or 1. */
const span = v.object({ oldest: decimal, newest: decimal });
export type Span = v.InferOutput<typeof span>;

/** Each step of `depth` searches this many times as many revisions. */
export const DEPTH_FACTOR = 10;

/**
 * etcd finds deletions only by replaying its history, and holds up writes while it reads that. So depth 0 searches only as many recent
 * revisions as cost it little, and the user asks for more.
 */
const depth = v.pipe(count, v.maxValue(12));

/** How far a list has looked into the past. */
const lookback = v.object({
  /** The search covers the revisions after `after`, up to `newest`. null until that is known. */
  span: v.nullable(v.object({ ...span.entries, after: decimal, ...readFrom.entries })),
  /** The last revision that the search has reached; null once it has ended. */
  reached: v.nullable(decimal),
  /** Whether a greater depth may find more. */
  hasMore: v.boolean(),
  /** Whether the user may read only a part of the folder. */
  isPartial: v.boolean(),
  /** Whether earlier deletions than the latest `MAX_LISTED` were left out. */
  isCut: v.boolean(),
  /** The list has stopped. Open it again to retry. */
  failure: v.nullable(failureValue),
});
export type Lookback = v.InferOutput<typeof lookback>;

/** One version of a key. `created` tells the key's lives apart, and `upTo` is the revision of that life's last version. */
const versionPlace = v.object({ created: int64, version: count, upTo: int64 });
export type VersionPlace = v.InferOutput<typeof versionPlace>;

const historyRow = v.variant('kind', [
  /** `hasPrevious`: the version before it is still there. */
  v.object({ kind: v.literal('version'), ...versionPlace.entries, hasPrevious: v.boolean() }),
  v.object({ kind: v.literal('deleted'), revision: decimal }),
  /**
   * The last row. `start`: the key has no earlier history. `compacted`: what came before `revision` is gone. `unsearched`: the key
   * may have had another life before `revision`.
   */
  v.object({
    kind: v.literal('end'),
    why: v.picklist(['start', 'compacted', 'unsearched']),
    revision: decimal,
  }),
]);
export type HistoryRow = v.InferOutput<typeof historyRow>;

/** `preview` has its secrets masked. `size` is in bytes. */
const keyVersion = v.object({ version: count, revision: decimal, size: count, preview: valuePreview });
export type KeyVersion = v.InferOutput<typeof keyVersion>;

/** The most versions that one call reads: two screens. */
export const MAX_VERSIONS = 64;

/** The most keys in a list of deleted keys, or of a transaction. */
export const MAX_LISTED = 50_000;

/** `revision` is that of its last deletion. */
const deletedKey = v.object({ key: bytes, revision: decimal });
export type DeletedKey = v.InferOutput<typeof deletedKey>;

const transaction = v.object({
  keys: v.array(v.object({ key: bytes, isDeleted: v.boolean() })),
  /** Whether the user may read only some keys, so that it may have changed others. */
  isPartial: v.boolean(),
  ...readFrom.entries,
});
export type Transaction = v.InferOutput<typeof transaction>;

const ofView = v.object({ view: v.string() });
const ofKey = { connection: connectionRef, key: bytes };

/** What keys were before, back to the last compaction. Both lists start again after a compaction, and in another history. */
export const history = {
  /** Costs one small read every two seconds. */
  span: live(v.object({ connection: connectionRef }), span),
  /** The versions and deletions of a key, newest first, live. It reads no values, however many versions there are. */
  key: { ...list(v.object({ ...ofKey, depth }), historyRow), lookback: live(ofView, lookback) },
  /**
   * Up to `count` versions of one life, from `version` down; ask for none that is compacted. Costs a read of each with its value, and a binary search for the first
   * unless it is the one at `upTo`. After a second it answers with fewer, at least one. REVISION_COMPACTED.
   */
  versions: procedure
    .input(v.object({ ...ofKey, ...versionPlace.entries, count: v.pipe(count, v.maxValue(MAX_VERSIONS)) }))
    .output(v.array(keyVersion)),
  /** The keys with a prefix that were deleted and did not exist when the list was opened, the latest deletion first. */
  deleted: {
    ...list(v.object({ connection: connectionRef, prefix: bytes, depth }), deletedKey),
    lookback: live(ofView, lookback),
  },
  /** The keys that changed at a revision. etcd replays its history from there. REVISION_COMPACTED, TRANSACTION_TOO_LARGE. */
  transaction: procedure.input(v.object({ connection: connectionRef, revision: int64 })).output(transaction),
};
