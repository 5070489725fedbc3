import * as v from 'valibot';
import { toText } from '../bytes';
import { MAX_DELIMITERS } from '../delimiters';
import { count, decimal, int64 } from './base/numbers';
import { list, live, procedure, writing } from './base/procedures';
import { bytes } from './base/bytes';
import { failureValue } from './base/failures';
import { type ConnectionRef, connectionRef } from './base/connection-ref';
import type { WriteIntent } from './base/writes';
import { clusterId, readFrom } from './base/read-from';
import { folderParts, keyRange } from './base/key-range';
import { pickedCount } from './picked';
import { search } from './search';
import { contents, sortColumn, sorting } from './contents';
import { ahead, valueStart } from './values';

/** A lease's ID as etcd prints it: lower-case hex without leading zeros. */
const leaseId = v.pipe(v.string(), v.regex(/^[0-9a-f]{1,16}$/));

/** Any bytes make a key, except for none: KEY_EMPTY. */
const key = bytes;
const ofKey = { connection: connectionRef, key };

export const keyValue = v.object({
  key: bytes,
  value: bytes,
  createRevision: decimal,
  modRevision: decimal,
  /** How many times it was written since its creation. */
  version: decimal,
  clusterId,
  /** Its lease, or null. */
  lease: v.nullable(leaseId),
});
export type KeyValue = v.InferOutput<typeof keyValue>;

export type KeyRange = v.InferOutput<typeof keyRange>;

/** The state of a connection's list of keys. */
export const keysStatus = v.object({
  phase: v.variant('kind', [
    /**
     * All pages at one revision are being read; `total` is null until the first one arrives. Also after missed
     * events.
     */
    v.object({ kind: v.literal('loading'), loaded: count, total: v.nullable(count) }),
    /** Complete, and updated by a watch. */
    v.object({ kind: v.literal('live') }),
    /** The cluster has reached `revision` for some time, and the watch has not brought the list there yet. */
    v.object({ kind: v.literal('behind'), revision: decimal }),
    /** Complete as of `revision`, but not updated now: the watch was lost and is resuming. */
    v.object({ kind: v.literal('resuming'), failure: v.nullable(failureValue) }),
    /**
     * Could not be read. It retries by itself, less often when only a person can fix it; after KEYS_TOO_LARGE only
     * `reload` helps. Stays while it is tried again, until the first page has arrived.
     */
    v.object({ kind: v.literal('failed'), failure: failureValue }),
  ]),
  /** Keys in the list now. */
  keys: count,
  /** The revision of the list; null before the first page. */
  revision: v.nullable(decimal),
  /** All keys, or, when the user may not read all, those of the ranges that their roles grant. */
  scope: v.variant('kind', [
    v.object({ kind: v.literal('all') }),
    v.object({ kind: v.literal('granted'), user: v.string(), ranges: v.array(keyRange) }),
  ]),
  /**
   * The latest gap, after which all keys were listed again. The list is complete, but what happened in between is
   * unknown.
   */
  relisted: v.nullable(
    v.variant('kind', [
      /** A compaction removed events before they arrived. */
      v.object({ kind: v.literal('compacted'), compactRevision: decimal, at: v.string() }),
      /** The cluster was at revision `from`, and now has another history, in which it was at `to`. */
      v.object({ kind: v.literal('other-history'), from: decimal, to: decimal, at: v.string() }),
      /** Another cluster answers at the same addresses. */
      v.object({ kind: v.literal('other-cluster'), at: v.string() }),
      /** All endpoints were lost for a time, in which the cluster may have been restored. */
      v.object({ kind: v.literal('outage'), at: v.string() }),
      /** A user asked for it, or the connection was changed. Nothing that is known of a key need be true any more. */
      v.object({ kind: v.literal('reloaded'), at: v.string() }),
    ]),
  ),
  /** The cluster that has these keys. */
  clusterId,
});
export type KeysStatus = v.InferOutput<typeof keysStatus>;

export const treeQuery = v.object({
  connection: connectionRef,
  /** A unique name chosen by the window (a UUID), by which other procedures refer to the tree. */
  tree: v.pipe(v.string(), v.minLength(8), v.maxLength(64)),
  /** What separates the segments of keys, each of one or several bytes; none for a flat list. */
  delimiters: v.pipe(v.array(bytes), v.maxLength(MAX_DELIMITERS)),
  /** Whether a folder that holds nothing but one folder shares its row with it. The row has the path of the last. */
  joinChains: v.optional(v.boolean(), false),
  /**
   * Whether 10 comes after 9, in folders where each name that begins with a digit is a number without leading zeros.
   * In folders of up to 500 names, node-10 also comes after node-9.
   */
  byNumber: v.optional(v.boolean(), false),
  /** Shows only keys that contain these bytes, in their folders, which are then open; empty for all keys. */
  filter: bytes,
  /** Whether it finds upper and lower case alike, of any alphabet; bytes that are no text are found as they are. */
  ignoreCase: v.optional(v.boolean(), false),
  /** Folders that are open at first (by path, as in rows); for a tree that is opened again. */
  expanded: v.array(bytes),
  /** For a tree where all folders were expanded: those that were closed since, and `expanded` does not count; else null. */
  allExpandedBut: v.optional(v.nullable(v.array(bytes)), null),
});
export type TreeQuery = v.InferOutput<typeof treeQuery>;

export { MAX_PATH } from './base/bytes';

/**
 * A visible row. Rows are in etcd's byte order of `path`, except for `byNumber`. A folder exists because keys begin with its path; etcd
 * stores nothing for it. Key `a` and folder `a/` are two rows. Key `a/` is the row of folder `a/` ("both").
 */
export const treeRow = v.object({
  kind: v.picklist(['key', 'folder', 'both']),
  /**
   * The whole key; for a folder, the path up to and including its delimiter. Of a key longer than MAX_PATH its beginning,
   * which is longer than that, too.
   */
  path: bytes,
  /** Bytes of the key when it is longer than MAX_PATH. */
  size: v.optional(count),
  /** The last segment, without the delimiter; may be empty (`a//b`). Of a joined chain all its segments. */
  label: bytes,
  /** The name of a key's folder, where the neighbouring folders have keys of the same name. */
  within: v.optional(bytes),
  /** Rows of folders above it; 0 is the top. */
  depth: count,
  /** Keys in it at any depth, including its own key for a "both" (with a filter: those that match); 1 for a key. */
  count,
  /** For folders: whether its rows follow. */
  expanded: v.boolean(),
});
export type TreeRow = v.InferOutput<typeof treeRow>;

export const treeSummary = v.object({
  /** Keys in the tree: all that are loaded, or those that match. */
  keys: count,
  /** Keys searched so far, of those loaded. Equal to `of` when the search is done. */
  searched: count,
  of: count,
  /** Whether folders are open unless closed (filtered trees, and after `expandAll` of everything). */
  expandedByDefault: v.boolean(),
});
export type TreeSummary = v.InferOutput<typeof treeSummary>;

const ofTree = { tree: v.string() };

export const folderQuery = v.object({ ...ofTree, path: bytes });
export type FolderQuery = v.InferOutput<typeof folderQuery>;

const row = v.object({ row: count });

/**
 * What tells whether a key is still as it was read. In two histories of a cluster, one mod revision may stand for two
 * values; what else is given is compared, too.
 */
const asRead = {
  modRevision: int64,
  createRevision: v.optional(int64),
  version: v.optional(int64),
  clusterId,
};
const unchanged = v.object({ kind: v.literal('unchanged'), ...asRead, value: v.optional(bytes) });
export type KeyAsRead = Omit<v.InferOutput<typeof unchanged>, 'kind' | 'value'>;

/** The condition of a write; etcd checks it in the same transaction. */
export const guard = v.variant('kind', [
  /** The key is unchanged. OTHER_CLUSTER, and nothing is sent, when another cluster answers now. */
  unchanged,
  /** The key does not exist. OTHER_CLUSTER as above. */
  v.object({ kind: v.literal('absent'), clusterId }),
  /** No condition: overwrites whatever is there. */
  v.object({ kind: v.literal('none') }),
]);
export type Guard = v.InferOutput<typeof guard>;

/** The lease for a key that is put. */
export const leaseChoice = v.variant('kind', [
  /** The current one; none for a new key. */
  v.object({ kind: v.literal('keep') }),
  v.object({ kind: v.literal('none') }),
  /** LEASE_NOT_FOUND when the lease does not exist. */
  v.object({ kind: v.literal('lease'), id: leaseId }),
]);
export type LeaseChoice = v.InferOutput<typeof leaseChoice>;

/** The write's ID in the journal of changes; absent when it cannot be undone. */
const change = v.exactOptional(v.string());

/** The `change` of an earlier write, with which this one is listed and undone. */
const partOf = v.optional(v.string());

/** The guard did not hold; nothing was written. `current` is the key as it is now, null when it does not exist. */
const conflict = v.object({ kind: v.literal('conflict'), current: v.nullable(keyValue) });

export const putResult = v.variant('kind', [
  /** `revision` is the key's new mod revision. */
  v.object({ kind: v.literal('saved'), revision: decimal, clusterId, change }),
  conflict,
]);
export type PutResult = v.InferOutput<typeof putResult>;

export const removeResult = v.variant('kind', [
  /** `deleted` is 0 when there was no such key and no guard, else 1. */
  v.object({ kind: v.literal('removed'), revision: decimal, deleted: count, change }),
  conflict,
]);
export type RemoveResult = v.InferOutput<typeof removeResult>;

/**
 * Up to this many keys are deleted in one transaction, in which etcd checks that no key was created since the count. For
 * that check the server reads all of them with their values while everybody else waits: 10,000 keys of 10 kB are 100 MB.
 * More keys are deleted in batches, by a job.
 */
export const MAX_CHECKED_KEYS = 10_000;

/** The largest folder whose deletion can be undone. Its keys and values count, and etcd may send them in one answer. */
export const MAX_UNDONE_FOLDER = { keys: 100_000, bytes: 64 * 2 ** 20 } as const;

/** How many keys a folder had at a revision of a cluster. */
const counted = v.object({ count, revision: int64, ...readFrom.entries });
export type Counted = v.InferOutput<typeof counted>;

export const removePrefixResult = v.variant('kind', [
  v.object({ kind: v.literal('removed'), revision: decimal, deleted: count, change }),
  /** New keys exist since the count; nothing was deleted. Has the new count, to be confirmed again. */
  v.object({ kind: v.literal('changed'), ...counted.entries }),
]);
export type RemovePrefixResult = v.InferOutput<typeof removePrefixResult>;

/**
 * What a removal in batches deletes. `existing`: the keys that existed at the confirmed revision; keys created later are
 * kept, and etcd checks that in each batch. `all`: what is there at the moment of each batch, without a check.
 */
export const prefixRemovalScope = v.picklist(['existing', 'all']);
export type PrefixRemovalScope = v.InferOutput<typeof prefixRemovalScope>;

/**
 * The keys that begin with `prefix`; with `within`, only those in these ranges, for a user who may not use the others
 * (see PERMISSION_DENIED). A range has no effect outside of the prefix.
 */
const keyFolder = v.object({ prefix: bytes, within: folderParts });
export type KeyFolder = v.InferOutput<typeof keyFolder>;

/** With `keepsValues`, etcd sends the deleted values, for undo. Ask `fitsUndo` first. */
const removal = {
  connection: connectionRef,
  ...keyFolder.entries,
  keepsValues: v.optional(v.boolean(), false),
};

function folderRemoval(input: KeyFolder & { connection: ConnectionRef; confirmed: Counted }): WriteIntent {
  const { connection, prefix, confirmed } = input;
  return { action: 'deleteFolder', to: connection, subject: toText(prefix), count: confirmed.count };
}

/** What a folder may have to be edited as a whole. `changes` is etcd's default for --max-txn-ops. */
export const MAX_SUBTREE = { keys: 500, bytes: 128 * 1024, changes: 128 };

/** A key of a folder that is edited as a whole. Its epoch lets a save notice a restore, even if it only adds keys. */
const subtreeKey = v.object({
  ...keyValue.entries,
  ...readFrom.entries,
  hasSecrets: v.optional(v.boolean()),
});
export type SubtreeKey = v.InferOutput<typeof subtreeKey>;

/** A null `value` deletes the key. `modRevision` is the one that was read, or 0 for a new key; `read` is the old value. */
const subtreeChange = v.object({
  key: bytes,
  value: v.nullable(bytes),
  modRevision: int64,
  read: v.optional(bytes),
});
const subtreeEdit = v.object({
  prefix: bytes,
  ...readFrom.entries,
  changes: v.pipe(v.array(subtreeChange), v.maxLength(MAX_SUBTREE.changes)),
  /** The lists or items that the edit changes, with all their keys as they were read. Any change in one of them refuses the save. */
  guarded: v.optional(
    v.array(v.object({ prefix: bytes, keys: v.array(v.object({ key: bytes, modRevision: int64 })) })),
  ),
});
export type SubtreeEdit = v.InferOutput<typeof subtreeEdit>;

/** The jobs of this area, see `jobs.ts`. */
export const keysJobs = {
  /**
   * Deletes the keys that begin with a prefix, in batches. Its progress counts the keys that were deleted, also when it
   * failed or was cancelled. `prefix` is escaped, as shown; `count` is how many keys of the folder are there afterwards.
   * With `only`, the job deletes and counts in the permitted ranges alone.
   */
  removePrefix: {
    about: v.object({ prefix: v.string(), only: v.exactOptional(v.literal('permitted')) }),
    steps: {
      removingExisting: v.object({}),
      removingAll: v.object({}),
    },
    result: v.object({ deleted: count, count, change }),
  },
} as const;

/** The latest change of a key since somebody follows it; null for none yet. */
export const keyChange = v.nullable(
  v.variant('kind', [
    v.object({ kind: v.literal('put'), revision: decimal }),
    v.object({ kind: v.literal('deleted'), revision: decimal }),
    /** Events were missed: read the key again. `serial` tells two of these apart that have the same revision. */
    v.object({ kind: v.literal('unknown'), revision: decimal, serial: v.number() }),
    /** The watch has resumed. A cluster that was wiped meanwhile may have another value at the same revision. */
    v.object({ kind: v.literal('resumed'), revision: decimal, serial: v.number() }),
  ]),
);
export type KeyChange = v.InferOutput<typeof keyChange>;

/**
 * Keys of a connection. All windows share one list of its keys. It is read at first use, follows a watch, and is
 * disposed of a minute after its last use.
 */
export const keys = {
  search,
  status: live(v.object({ connection: connectionRef }), keysStatus),
  /** How many of the listed keys have a prefix. Asks nothing of the cluster; `status` says how complete the list is. */
  listedCount: live(v.object({ connection: connectionRef, prefix: bytes }), count),
  contents,
  /** Lists all keys again, including the ranges that the user may read. */
  reload: procedure.input(v.object({ connection: connectionRef })).output(v.void()),

  tree: {
    ...list(treeQuery, treeRow),
    /**
     * What is directly in a folder of an open tree, in the tree's order, whether the folder is open or not. Its own key is
     * not among it.
     */
    folder: list(folderQuery, treeRow),
    pickedCount,
    /** May be called before the tree is open. */
    summary: live(v.object(ofTree), treeSummary),
    /** Opens or closes a folder. The state of a folder that does not exist is remembered for when it appears. */
    toggle: procedure.input(v.object({ ...ofTree, path: bytes, expanded: v.boolean() })).output(v.void()),
    /**
     * Opens all folders: without limit for the whole tree (`path` null), or up to 1,000 at and below one folder;
     * `left` is how many of those stay closed, `opened` the paths of those that do not (none for the whole tree).
     */
    expandAll: procedure
      .input(v.object({ ...ofTree, path: v.nullable(bytes) }))
      .output(v.object({ left: count, opened: v.array(bytes) })),
    /** Closes all folders, of the whole tree or from one folder down. */
    collapseAll: procedure.input(v.object({ ...ofTree, path: v.nullable(bytes) })).output(v.void()),
    /**
     * Opens the folders above a key or a folder (by its path), and returns its row; null when the tree does not
     * have it.
     */
    reveal: procedure.input(v.object({ ...ofTree, path: bytes })).output(v.nullable(row)),
  },

  /** The rows of `tree.folder` in the ascending order of a column. Reads the value of each, and again when it changes. */
  sorted: {
    ...list(v.object({ ...folderQuery.entries, connection: connectionRef, by: sortColumn }), treeRow),
    sorting: live(v.object({ view: v.string() }), sorting),
  },

  /**
   * One key as it is now, or as it was at `revision` (REVISION_COMPACTED, REVISION_FUTURE). VALUE_TOO_LARGE. `unasked`: the window
   * refreshes the key by itself, so it is not recorded in the etcdctl log. With `decode`, the value comes with what is known
   * `ahead`. With `startFirst` as well, a large value may be `deferred`.
   */
  get: procedure
    .input(
      v.object({
        ...ofKey,
        revision: v.nullable(int64),
        unasked: v.optional(v.boolean(), false),
        decode: v.optional(v.boolean(), false),
        startFirst: v.optional(v.boolean(), false),
      }),
    )
    .output(
      v.object({
        current: v.nullable(keyValue),
        revision: decimal,
        /** The cluster that lacks the key; a key that exists names its own. */
        clusterId,
        ...ahead.entries,
        /** When present, `current` has an empty value. The real one has `size` bytes, and `values.whole` gives it for the ticket. */
        deferred: v.optional(v.object({ start: valueStart, size: v.number(), ticket: v.string() })),
      }),
    ),
  /**
   * One key as a single member has it, which needs no quorum (a serializable read). Asks every member that answers, and takes
   * the one with the latest revision; others may have later ones. NO_ENDPOINT, VALUE_TOO_LARGE.
   */
  getAtMember: procedure
    .input(v.object(ofKey))
    .output(v.object({ current: v.nullable(keyValue), revision: decimal, endpoint: v.string() })),
  /**
   * Whether a key is still as a window knows it. Its value, which may be large, is not sent. Not recorded
   * in the etcdctl log.
   */
  isAt: procedure.input(v.object({ ...ofKey, ...asRead })).output(v.boolean()),
  /** Follows one key that is open in a window. */
  changes: live(v.object(ofKey), keyChange),
  /**
   * Writes one key, in one transaction with its guard. REQUEST_TOO_LARGE, LEASE_NOT_FOUND, NO_SPACE,
   * PERMISSION_DENIED.
   */
  put: writing(
    v.object({ ...ofKey, value: bytes, lease: leaseChoice, guard, partOf }),
    ({ connection, key, value }) => ({ action: 'put', to: connection, keys: [{ key, value }] }),
  ).output(putResult),
  /** Deletes one key, in one transaction with its guard. */
  remove: writing(v.object({ ...ofKey, guard, partOf }), ({ connection, key }) => ({
    action: 'delete',
    to: connection,
    keys: [{ key, value: null }],
  })).output(removeResult),
  /** Counts the keys of a folder, in the cluster. KEY_EMPTY for an empty prefix. */
  countPrefix: procedure.input(v.object({ connection: connectionRef, ...keyFolder.entries })).output(counted),
  /** Whether a folder is within `MAX_UNDONE_FOLDER`. Reads its values up to that size, and none if it has too many keys. */
  fitsUndo: procedure
    .input(v.object({ connection: connectionRef, ...keyFolder.entries }))
    .output(v.boolean()),
  /**
   * Deletes exactly the keys of a folder, in one transaction, unless keys were created among them since the
   * count. For `MAX_CHECKED_KEYS` keys at most. OTHER_CLUSTER, WENT_BACK or COUNT_OUTDATED, and nothing is deleted, when the
   * cluster is not the one, or not in the history, in which they were counted.
   */
  removePrefix: writing(
    v.object({
      ...removal,
      /** The result of `countPrefix` that the user confirmed. */
      confirmed: v.object({ ...counted.entries, count: v.pipe(count, v.maxValue(MAX_CHECKED_KEYS)) }),
    }),
    folderRemoval,
  ).output(removePrefixResult),
  /** Starts the job that deletes the keys of a folder in batches, and returns its ID. It fails as `removePrefix`. */
  removePrefixInBatches: writing(
    v.object({
      ...removal,
      confirmed: counted,
      scope: prefixRemovalScope,
    }),
    folderRemoval,
  ).output(v.object({ job: v.string() })),
  /** The keys of a small folder with their values, at one revision; null when it is beyond `MAX_SUBTREE`. */
  readSubtree: procedure
    .input(v.object({ connection: connectionRef, prefix: bytes }))
    .output(v.nullable(v.array(subtreeKey))),
  /** One transaction. It saves nothing when one of its keys has changed since it was read. */
  writeSubtree: writing(
    v.object({ connection: connectionRef, ...subtreeEdit.entries }),
    ({ connection, prefix, changes }) => ({
      action: 'edit',
      to: connection,
      subject: toText(prefix),
      keys: changes,
    }),
  ).output(v.object({ saved: v.boolean(), change })),
};
