import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { count, decimal, int64 } from './base/numbers';
import { list, live, procedure, writing } from './base/procedures';
import { readFrom } from './base/read-from';
import { connectionSource, keySource } from './sources';
import { valuePreview } from './values';

/** What is kept for undo, in this run of the app. Keys, old values and new values count. The oldest changes go first. */
export const UNDO_BUDGET = { bytes: 512 * 2 ** 20, changes: 200 } as const;

/** In hex. */
const leaseId = v.pipe(v.string(), v.regex(/^[0-9a-f]{1,16}$/));

/** What happens to collisions. `stop`: the plan cannot be applied while it has any. */
const collisions = v.picklist(['stop', 'skip', 'overwrite']);
export type Collisions = v.InferOutput<typeof collisions>;

/** What a change did, as the user would name it. */
export const changeKind = v.picklist([
  'put',
  'delete',
  'move',
  'copy',
  'lease',
  'import',
  'compare',
  'restore',
  'edit',
  'txn',
  'undo',
]);
export type ChangeKind = v.InferOutput<typeof changeKind>;

/** Where keys go: this prefix replaces the source's. */
const target = v.object({ connection: connectionRef, prefix: bytes });

const edit = v.object({
  key: bytes,
  /** null deletes the key. With a revision, the key becomes what it was then: that value and lease, or absent. */
  value: v.union([bytes, v.null(), v.object({ revision: int64 })]),
  /** null for none. When omitted, the key keeps its lease. */
  lease: v.optional(v.nullable(leaseId)),
  /** The mod revision that the key must have, 0 for an absent key. Any other is a collision. */
  modRevision: v.optional(int64),
});
export type Edit = v.InferOutput<typeof edit>;

export const planRequest = v.variant('kind', [
  v.object({ kind: v.literal('delete'), source: connectionSource }),
  /**
   * Within one connection, `to` replaces the source's prefix. Leases are kept. To rename one key, make it the prefix and
   * also list it as the selection. A key at the target is a collision, unless it moves away itself.
   */
  v.object({ kind: v.literal('move'), source: connectionSource, to: bytes, collisions }),
  /**
   * A key at the target with another value is a collision. A target inside the source's folder is itself left out. Leases are
   * kept only within a cluster.
   */
  v.object({
    kind: v.literal('copy'),
    source: connectionSource,
    target,
    collisions,
    keepLeases: v.boolean(),
  }),
  v.object({ kind: v.literal('lease'), source: connectionSource, lease: v.nullable(leaseId) }),
  /**
   * Makes the target equal to the source. With `remove`, keys that only the target has are deleted; a selection of the
   * source limits that too, but a search or a filter deletes nothing under another prefix. `restore` also brings back the source's leases. Otherwise each key keeps its lease.
   */
  v.object({
    kind: v.picklist(['import', 'compare', 'restore']),
    source: keySource,
    target,
    remove: v.boolean(),
  }),
  /**
   * Of two edits of one key, the later counts. `as` is what the journal calls the change. OTHER_CLUSTER when the connection no longer
   * leads to where the edits were read. REVISION_COMPACTED.
   */
  v.object({
    kind: v.literal('edit'),
    as: v.optional(changeKind),
    connection: connectionRef,
    ...readFrom.entries,
    edits: v.array(edit),
    collisions,
  }),
  /** Compares two sources, and cannot be applied. Its keys have the prefix of `before`, and its rows no previews. */
  v.object({ kind: v.literal('diff'), before: keySource, after: keySource }),
  /** Brings back what a change replaced. A key whose value or lease has changed since is a collision. */
  v.object({ kind: v.literal('undo'), change: v.string(), collisions }),
  /** Goes on with a change that is not complete. Its `equal` rows are exactly what was done before. */
  v.object({ kind: v.literal('resume'), change: v.string(), collisions }),
]);
export type PlanRequest = v.InferOutput<typeof planRequest>;

/** A moved key is `new` at its target. A `collision` is a key that is not as the request expects it. */
export const rowKinds = ['new', 'changed', 'removed', 'collision', 'equal'] as const;
const rowKind = v.picklist(rowKinds);
export type RowKind = v.InferOutput<typeof rowKind>;
const rowCounts = v.object({ new: count, changed: count, removed: count, collision: count, equal: count });
export type RowCounts = v.InferOutput<typeof rowCounts>;

/** How the checked rows will be written. `readOnly`: not at all, because the connection is read-only. */
const manner = v.variant('kind', [
  v.object({ kind: v.literal('transaction') }),
  v.object({ kind: v.literal('batches'), batches: count }),
  v.object({ kind: v.literal('readOnly') }),
]);
export type Writing = v.InferOutput<typeof manner>;

const readyPlan = v.object({
  phase: v.literal('ready'),
  plan: v.string(),
  /** For `resume`, the kind of the change that goes on. */
  kind: changeKind,
  /** The connection that is written; null for a `diff`. */
  connection: v.nullable(connectionRef),
  counts: rowCounts,
  /** The rows that will be written. At first all but `equal` ones, and collisions only with `overwrite`. */
  checked: rowCounts,
  /** null while it is worked out again, after rows were checked. */
  writing: v.nullable(manner),
  /** False when the change is larger than `UNDO_BUDGET`. */
  canUndo: v.boolean(),
  /** Whether collisions with `stop` forbid applying it. */
  isStopped: v.boolean(),
  /** Keys that are written without their lease, because it has ended or belongs to another cluster. */
  withoutLease: count,
  /** The revision of a source that is a connection. */
  sourceRevision: v.nullable(decimal),
  /** Whether the user may read only a part of what was asked for. */
  isPartial: v.boolean(),
});
export type ReadyPlan = v.InferOutput<typeof readyPlan>;

const planState = v.variant('phase', [
  v.object({ phase: v.literal('planning'), plan: v.string(), read: count, total: v.nullable(count) }),
  readyPlan,
  v.object({ phase: v.literal('failed'), plan: v.string(), failure: failureValue }),
]);
export type PlanState = v.InferOutput<typeof planState>;

/** `preview` has its secrets masked. It is null for a large value, and for one that is not kept. `size` is in bytes. */
const side = v.object({ preview: v.nullable(valuePreview), size: count, lease: v.nullable(leaseId) });

const planRow = v.object({
  /** Its place among all rows of the plan. */
  index: count,
  kind: rowKind,
  key: bytes,
  /** The key that a moved value leaves. */
  from: v.nullable(bytes),
  isChecked: v.boolean(),
  /** The key now, and after the change; null when it is absent. */
  before: v.nullable(side),
  after: v.nullable(side),
});
export type PlanRow = v.InferOutput<typeof planRow>;

/** `masked` is what is shown until the user asks for the secrets; absent when there are none. */
const wholeSide = v.object({ value: bytes, lease: v.nullable(leaseId), masked: v.optional(v.string()) });
const keyValues = v.object({ key: bytes, before: v.nullable(wholeSide), after: v.nullable(wholeSide) });
/** `from` is the key that a move leaves, if it holds another value than the one that arrives. That value would be lost. */
const rowValues = v.object({ ...keyValues.entries, from: v.optional(keyValues) });
export type RowValues = v.InferOutput<typeof rowValues>;

/** One of the user's own changes. */
const change = v.object({
  id: v.string(),
  kind: changeKind,
  connection: connectionRef,
  /** The only key, or the beginning that all keys share; escaped, as shown. For a move, at the target. */
  subject: v.string(),
  /** When it began; ISO 8601, UTC. */
  at: v.string(),
  /** Keys that were written, of `total`. Up to date once it has ended. */
  written: count,
  total: count,
  /**
   * `incomplete`: it failed, was cancelled, or left keys that had changed; plan `resume` to go on. `cutShort`: the same, but
   * more than `written` may be done, and that plan tells exactly.
   */
  state: v.picklist(['running', 'done', 'incomplete', 'cutShort']),
  /** `undone`: a later change has undone all of it. `earlierRun`: the app was restarted since. */
  undo: v.picklist(['possible', 'undone', 'tooLarge', 'earlierRun', 'unreadable']),
  /** The change that this one undoes. */
  undoes: v.nullable(v.string()),
  /** null for a change that was written at once. */
  job: v.nullable(v.string()),
});
export type Change = v.InferOutput<typeof change>;

/** The jobs of this area, see `jobs.ts`. */
export const changesJobs = {
  /**
   * Its progress counts the keys that were written. `change` is the ID in the journal, and `subject` is as there. In batches, `count`
   * keys had changed since the plan and were left alone; `first` is one of them. One transaction fails with KEYS_CHANGED instead.
   */
  applyChange: {
    about: v.object({
      change: v.string(),
      action: changeKind,
      subject: v.string(),
      total: count,
      /** The prefixes of a copy or a move. With `only`, the user may read just a part of `from`. */
      from: v.exactOptional(v.string()),
      to: v.exactOptional(v.string()),
      only: v.exactOptional(v.literal('permitted')),
    }),
    steps: {
      transaction: v.object({}),
      batches: v.object({ batches: count }),
      /** A write got no answer, so its keys are read to learn whether it happened. */
      settling: v.object({}),
    },
    result: v.object({ written: count, count, first: v.exactOptional(v.string()) }),
  },
} as const;

const ofPlan = { plan: v.string() };
const ofChange = v.object({ change: v.string() });
const started = v.object({ job: v.string(), change: v.string() });

/** Changes of keys: plan, review, apply and undo. Calls about a plan throw CHANGE_GONE unless it is open and ready. */
export const changes = {
  /** Makes a plan, which writes nothing. The plan lives as long as this stream; a job that applies it goes on by itself. */
  plan: live(planRequest, planState),
  /** The rows of some kinds, in the order of their keys. */
  rows: list(v.object({ ...ofPlan, kinds: v.array(rowKind) }), planRow),
  /** Checks or unchecks rows by their indexes, or all rows of some kinds. An `equal` row is never checked. */
  check: procedure
    .input(
      v.object({
        ...ofPlan,
        rows: v.union([v.object({ indexes: v.array(count) }), v.object({ kinds: v.array(rowKind) })]),
        isChecked: v.boolean(),
      }),
    )
    .output(v.void()),
  /** The two values of a row. VALUE_TOO_LARGE. */
  values: procedure.input(v.object({ ...ofPlan, index: count })).output(rowValues),
  /** Starts the job that writes the checked rows. A second call returns the same job. KEYS_COLLIDE, READ_ONLY. */
  apply: writing(v.object(ofPlan), ({ plan }) => ({
    action: 'apply',
    to: { kind: 'plan', id: plan },
  })).output(started),

  /** The changes of this run, and those that an earlier run left incomplete; the newest first. */
  journal: live(v.object({}), v.array(change)),
  /**
   * Undoes a change without a review, exactly or not at all: KEYS_CHANGED, LEASE_ENDED, CANNOT_UNDO. To review it, or to go on after
   * such a refusal, plan `undo`. Returns when the job has started.
   */
  undo: writing(ofChange, (input) => ({ action: 'undo', to: { kind: 'change', id: input.change } })).output(
    started,
  ),
  /** Takes a change that has ended off the journal, and deletes what was kept of it. */
  forget: procedure.input(ofChange).output(v.void()),
};
