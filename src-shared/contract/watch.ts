import * as v from 'valibot';
import { count, decimal, int64 } from './base/numbers';
import { list, live, procedure } from './base/procedures';
import { bytes } from './base/bytes';
import { type FailureCode, type FailureData, failureValue } from './base/failures';
import { connectionRef } from './base/connection-ref';
import { keyRange } from './base/key-range';
import { valuePreview } from './values';
import { alertInfo, type AlertRule, alertRule, condition, isNarrowing, keyChange } from './watch-rules';

/** A lease's ID as etcd prints it: lower-case hex without leading zeros. */
const leaseId = v.pipe(v.string(), v.regex(/^[0-9a-f]{1,16}$/));
/** ISO 8601, UTC. For an event: when the app received it, since etcd does not store the time of changes. */
const at = v.string();

/** What a watch covers. An empty prefix or key is KEY_EMPTY. */
export const watchRange = v.variant('kind', [
  v.object({ kind: v.literal('all') }),
  v.object({ kind: v.literal('prefix'), key: bytes }),
  v.object({ kind: v.literal('key'), key: bytes }),
  /** Any other range; for a user who may not read more. */
  v.object({ kind: v.literal('range'), ...keyRange.entries }),
]);
export type WatchRange = v.InferOutput<typeof watchRange>;

/** Where a watch begins: at a revision, some minutes ago as far as that is known, or now (null). */
const watchFrom = v.nullable(v.union([int64, v.object({ minutes: v.pipe(v.number(), v.minValue(0)) })]));
export type WatchFrom = v.InferOutput<typeof watchFrom>;

/** What a log holds at most: events, and bytes of their keys and values. All logs together hold no more than a large one. */
export const budgets = {
  small: { events: 25_000, bytes: 16 * 2 ** 20 },
  medium: { events: 100_000, bytes: 64 * 2 ** 20 },
  large: { events: 400_000, bytes: 256 * 2 ** 20 },
} as const;

export const watchOptions = v.object({
  /** Whether etcd sends the previous value with each event, which costs it a read. */
  withPrevious: v.boolean(),
  /** The events that etcd sends. */
  types: v.picklist(['all', 'put', 'delete']),
  budget: v.picklist(['small', 'medium', 'large']),
});
export type WatchOptions = v.InferOutput<typeof watchOptions>;
export const defaultOptions: WatchOptions = { withPrevious: true, types: 'all', budget: 'medium' };

/** Why an alert or a filter would misjudge changes on a watch with these options; null when it would not. */
export function blindSpot(
  rule: Pick<AlertRule, 'changes' | 'condition'>,
  { types, withPrevious }: WatchOptions,
): FailureData<'ALERT_BLIND'>['spot'] | null {
  const watched = rule.changes.filter((change) => types !== (change === 'deleted' ? 'put' : 'delete'));
  if (watched.length === 0) return 'unwatched';
  if (withPrevious) return null;
  if (watched.includes('modified') && rule.condition.test === 'changed') return 'cannotCompare';
  const needsValue = isNarrowing({ ...rule.condition, key: '' });
  return watched.includes('deleted') && needsValue ? 'deletedUnknown' : null;
}

/**
 * `export`: what the filter shows now. `tee`: what passes the filter from now on. `keep`: the whole log and all that
 * follows, so that whatever leaves the log is in the file. Each file has the markers, too, so its gaps can be seen.
 */
export const filePurposes = ['export', 'tee', 'keep'] as const;
export type FilePurpose = (typeof filePurposes)[number];
const purpose = v.picklist(filePurposes);

const fileInfo = v.object({
  purpose,
  path: v.string(),
  /** `incomplete`: it failed, or was stopped before all was written. */
  state: v.picklist(['writing', 'done', 'incomplete']),
  failure: v.nullable(failureValue),
  /** What is written so far. */
  events: count,
  bytes: count,
  /** Events that the log had dropped when the file began. */
  droppedBefore: count,
});
export type FileInfo = v.InferOutput<typeof fileInfo>;

const failedFile = v.object({ path: v.string(), failure: failureValue });
export type FailedFile = v.InferOutput<typeof failedFile>;

export const watchPhase = v.variant('kind', [
  /** Served by that endpoint. */
  v.object({ kind: v.literal('live'), endpoint: v.string() }),
  /** Served, but the cluster has reached `revision` for some time, and its changes have not come yet. */
  v.object({ kind: v.literal('behind'), endpoint: v.string(), revision: decimal }),
  /** Not served now; resumes at the next revision as soon as a member serves it. */
  v.object({ kind: v.literal('resuming'), since: at, failure: v.nullable(failureValue) }),
  /** Further events are left at etcd until a long pause ends, or until a file or the alerts have caught up. */
  v.object({ kind: v.literal('held') }),
  /**
   * Refused by etcd (the permission is gone, or the password changed). The log stays; the watch resumes at the
   * next revision once that is fixed.
   */
  v.object({ kind: v.literal('failed'), failure: failureValue }),
]);
export type WatchPhase = v.InferOutput<typeof watchPhase>;

/** Whether a watch failed because a message was too large. Another try would only move the same bytes again, so none is made. */
export function isOversized(code: FailureCode): boolean {
  return code === 'REQUEST_TOO_LARGE' || code === 'ANSWER_TOO_LARGE';
}

export const watchInfo = v.object({
  id: v.string(),
  range: watchRange,
  options: watchOptions,
  /** The first revision that it covers; null while a watch from before a restart has not reached its cluster. */
  from: v.nullable(decimal),
  startedAt: at,
  phase: watchPhase,
  /** The latest revision known to be covered; at first the one before `from`. */
  revision: decimal,
  /** Events since the start. */
  received: count,
  /** How many of them are deletions. */
  deletions: count,
  /** Events in the last whole second. */
  rate: count,
  /** Why events are or may be missing, if that happened since the log was last cleared. */
  gap: v.nullable(v.picklist(['compacted', 'uncertain', 'other-history'])),
  files: v.array(fileInfo),
  /** Whether new events are hidden from the log's views. */
  paused: v.boolean(),
  /** Events since it was paused; 0 when it is not. */
  waiting: count,
  /** Events that the bounded log dropped, without cleared ones. */
  dropped: count,
  /** What `dropped` was when the log was last cleared. */
  droppedAtClear: count,
});
export type WatchInfo = v.InferOutput<typeof watchInfo>;

export const watchesState = v.object({
  watches: v.array(watchInfo),
  /** Why the saved watches could not be read, or their last change could not be saved. */
  problem: v.optional(failureValue),
});
export type WatchesState = v.InferOutput<typeof watchesState>;

/** Maximum bytes of a key or a value in a row. */
export const ROW_BYTES = 1024;
/** The first bytes of a key or a value, at most `ROW_BYTES`, and its full size. */
const cut = v.object({ bytes, size: count });
export type CutBytes = v.InferOutput<typeof cut>;

const eventRow = v.object({
  kind: v.literal('event'),
  /** Counts up from 0 within its watch. */
  seq: count,
  at,
  revision: decimal,
  change: keyChange,
  key: cut,
  /** null for a deletion. */
  value: v.nullable(cut),
  /** The previous value; null when there was none (`created`), it was not asked for, or a compaction removed it. */
  previous: v.nullable(cut),
  /** The key's lease, for a deleted key the one it had; null for none. */
  lease: v.nullable(leaseId),
  /** In a grouped list: this is the last of `count` matching events of one transaction, which begin at number `first`. */
  group: v.optional(v.object({ first: count, count })),
});
export type EventRow = v.InferOutput<typeof eventRow>;

const eventPreviews = v.object({ value: v.nullable(valuePreview), previous: v.nullable(valuePreview) });
export type EventPreviews = v.InferOutput<typeof eventPreviews>;

/** What happened to the watch itself. */
export const watchMarker = v.variant('kind', [
  /**
   * The watch was to begin some minutes ago. It begins after the revision that was seen at the time `seen`. That is
   * later than wanted when earlier times are `unknown`; when that revision is `compacted`, it begins at the oldest one.
   */
  v.object({ kind: v.literal('since'), seen: at, reach: v.picklist(['whole', 'unknown', 'compacted']) }),
  v.object({ kind: v.literal('started'), revision: decimal, endpoint: v.string() }),
  /** Takes the place of `started` for a watch from before a restart. It knows no change before that revision. */
  v.object({ kind: v.literal('restored'), revision: decimal, endpoint: v.string() }),
  /**
   * Resumed, `afterMs` after the loss of the previous member was noticed (a hung one is noticed within some
   * seconds). `complete`: it resumed at the next revision, so that nothing is missing.
   */
  v.object({
    kind: v.literal('resumed'),
    revision: decimal,
    endpoint: v.string(),
    afterMs: v.number(),
    complete: v.boolean(),
    /** All endpoints were lost meanwhile, so a restore cannot be ruled out. */
    outage: v.optional(v.boolean()),
  }),
  /** Changes in these revisions were compacted before they arrived and can no longer be known. */
  v.object({ kind: v.literal('missed'), from: decimal, to: decimal }),
  /** Deletions made at that revision may be missing: its history was compacted, and old etcds can lose them. */
  v.object({ kind: v.literal('uncertain'), revision: decimal }),
  /**
   * The cluster was at revision `last`, and now has another history, in which it was at `revision`. The watch continues
   * after that; what happened in between can no longer be known.
   */
  v.object({ kind: v.literal('other-history'), last: decimal, revision: decimal }),
  /**
   * Another cluster answers at the same addresses. The watch was at revision `last` of the first one, and continues
   * after `revision` of this one.
   */
  v.object({ kind: v.literal('other-cluster'), last: decimal, revision: decimal }),
  v.object({ kind: v.literal('ended'), failure: failureValue }),
]);
export type WatchMarker = v.InferOutput<typeof watchMarker>;

const markerRow = v.object({ kind: v.literal('marker'), seq: count, at, marker: watchMarker });
export type MarkerRow = v.InferOutput<typeof markerRow>;

export const watchRow = v.variant('kind', [eventRow, markerRow]);
export type WatchRow = v.InferOutput<typeof watchRow>;

const eventFilter = v.object({
  /** Shows only events with these bytes in key or value (for a deletion: the deleted value); empty for all. */
  search: bytes,
  within: v.picklist(['any', 'key', 'value']),
  /** The kinds of changes to show. Markers are always shown. */
  changes: v.array(keyChange),
  condition: v.optional(condition),
});
export type EventFilter = v.InferOutput<typeof eventFilter>;

export const watchQuery = v.object({
  watch: v.string(),
  ...eventFilter.entries,
  /** Whether the events of one transaction share a row. */
  grouped: v.optional(v.boolean()),
  /** Shows only the entries with these numbers and those between them. */
  between: v.optional(v.object({ first: count, last: count })),
});
export type WatchQuery = v.InferOutput<typeof watchQuery>;

/** One event in full. */
export const watchEvent = v.object({
  seq: count,
  at,
  revision: decimal,
  change: keyChange,
  key: bytes,
  value: v.nullable(bytes),
  /** For a deletion, these three are the key's last. */
  createRevision: v.nullable(decimal),
  version: v.nullable(decimal),
  lease: v.nullable(leaseId),
  previous: v.nullable(v.object({ value: bytes, revision: decimal })),
});
export type WatchEvent = v.InferOutput<typeof watchEvent>;

/** The edits that undo the logged changes of one revision; see `edit` in `changes.ts`. */
const undoEdits = v.object({
  edits: v.array(
    v.object({
      key: bytes,
      value: v.nullable(bytes),
      lease: v.optional(v.nullable(leaseId)),
      modRevision: int64,
    }),
  ),
  /** Logged changes without an edit: the log lacks their previous values, or these are too many. */
  leftOut: count,
  /** Whether the log is sure to have every change of that revision. */
  isWhole: v.boolean(),
});
export type UndoEdits = v.InferOutput<typeof undoEdits>;

export const RATE_SECONDS = 120;
export const BUSIEST_KEYS = 100;

const watchSummary = v.object({
  /** Events that the watch received in each of the last `RATE_SECONDS`, oldest first, whatever the filter. */
  rates: v.array(count),
  /** How many different keys the filtered log has. */
  keys: count,
  /** The `BUSIEST_KEYS` of them with the most changes, most first. */
  busiest: v.array(v.object({ key: cut, changes: count, deletions: count })),
});
export type WatchSummary = v.InferOutput<typeof watchSummary>;

/** Maximum watches of one connection. */
export const MAX_WATCHES = 12;

const ofWatch = { watch: v.string() };

/**
 * Logs of changes. A watch belongs to its connection, not to a window: all windows see it, and it continues
 * without any, until it is stopped or its connection is gone. Its files and alerts end with it. After a restart
 * it is there again, with its alerts, without its files, and with a log that begins at the present.
 */
export const watch = {
  /** All watches of a connection, oldest first. */
  state: live(v.object({ connection: connectionRef }), watchesState),
  /**
   * Starts a watch from the next revision on (`from` null) or from `from`: at most the next one (REVISION_FUTURE),
   * at least the oldest that is not compacted (REVISION_COMPACTED). Also KEY_EMPTY, PERMISSION_DENIED,
   * TOO_MANY_WATCHES.
   */
  start: procedure
    .input(
      v.object({
        connection: connectionRef,
        range: watchRange,
        from: watchFrom,
        options: v.optional(watchOptions),
      }),
    )
    .output(v.object(ofWatch)),
  /** Stops a watch and discards its log. */
  stop: procedure.input(v.object(ofWatch)).output(v.void()),
  /** Hides new events, or shows those that waited. Nothing is lost meanwhile. */
  pause: procedure.input(v.object({ ...ofWatch, paused: v.boolean() })).output(v.void()),
  /** Tries a refused watch again at once. The result is in its state. */
  retry: procedure.input(v.object(ofWatch)).output(v.void()),
  /** Removes what is shown, but not what waits. */
  clear: procedure.input(v.object(ofWatch)).output(v.void()),
  log: list(watchQuery, watchRow),
  /** null when the log dropped it, or it is a marker. VALUE_TOO_LARGE, also for the previous value; KEY_TOO_LONG. */
  event: procedure.input(v.object({ ...ofWatch, seq: count })).output(v.nullable(watchEvent)),
  /** What the values of an event decode to, with secrets masked. A side is null when the log does not have it. */
  previews: procedure.input(v.object({ ...ofWatch, seq: count })).output(eventPreviews),
  /** For the transaction of an event; null as for `event`. */
  undoEdits: procedure.input(v.object({ ...ofWatch, seq: count })).output(v.nullable(undoEdits)),
  /** Comes once a second. */
  summary: live(v.object({ ...ofWatch, filter: eventFilter }), watchSummary),
  /**
   * Starts a new file of JSON lines in a folder of the engine's machine, and finishes the previous file of that purpose.
   * Throws the failures of files; later ones are in the watch's state.
   */
  startFile: procedure
    .input(v.object({ ...ofWatch, purpose, filter: eventFilter, folder: v.string() }))
    .output(v.object({ path: v.string() })),
  /** Whether the changes that a filter shows have secrets in their values. */
  holdsSecrets: procedure.input(v.object({ ...ofWatch, filter: eventFilter })).output(v.boolean()),
  /** Returns when the file is closed. */
  stopFile: procedure.input(v.object({ ...ofWatch, purpose })).output(v.void()),
  /** Takes a closed file out of the watch's state. It stays on disk. */
  dismissFile: procedure.input(v.object({ ...ofWatch, purpose })).output(v.void()),
  /** The alerts of all watches of all connections, and their files that failed. The engine runs commands; windows notify and sound. */
  alerts: live(v.object({}), v.object({ alerts: v.array(alertInfo), failedFiles: v.array(failedFile) })),
  /** Adds an alert (`alert` null) or changes one. TOO_MANY_ALERTS, ALERT_BLIND; TERMINAL_OFF for a new command where the host offers no shell. */
  setAlert: procedure
    .input(v.object({ ...ofWatch, alert: v.nullable(v.string()), rule: alertRule }))
    .output(v.void()),
  removeAlert: procedure.input(v.object({ ...ofWatch, alert: v.string() })).output(v.void()),
};
