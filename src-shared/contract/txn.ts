import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { count, decimal, int64 } from './base/numbers';
import { procedure, writing } from './base/procedures';
import { readFrom } from './base/read-from';
import type { IntendedKey, WriteIntent } from './base/writes';
import { valuePreview } from './values';

/** The most comparisons, and the most operations of a branch: etcd's default for `--max-txn-ops`. */
export const MAX_ENTRIES = 128;
/** The longest text of a transaction. Characters. */
export const MAX_TEXT = 8 * 2 ** 20;
/** The most keys that one result lists, over all its operations. */
export const MAX_LISTED = 1000;
/** The most that a transaction may make etcd load at once, to read it or to keep it for undo. */
export const MAX_LOADED = { keys: 10_000, mib: 16 };

/** In hex, without a sign; `0` is no lease. */
const leaseId = v.pipe(v.string(), v.regex(/^[\da-f]{1,16}$/));

export const operators = ['=', '!=', '<', '>'] as const;
const compared = { key: bytes, operator: v.picklist(operators) };
const comparison = v.variant('target', [
  v.object({ ...compared, target: v.literal('value'), operand: bytes }),
  v.object({ ...compared, target: v.picklist(['version', 'create', 'mod']), operand: int64 }),
  v.object({ ...compared, target: v.literal('lease'), operand: leaseId }),
]);
export type Comparison = v.InferOutput<typeof comparison>;

/** Which keys an operation means: its key, all with that prefix, all from it on, or all from it up to but without `end`. */
const span = v.variant('kind', [
  v.object({ kind: v.picklist(['key', 'prefix', 'from']) }),
  v.object({ kind: v.literal('range'), end: bytes }),
]);
export type Span = v.InferOutput<typeof span>;

export const sortTargets = ['key', 'create', 'modify', 'version', 'value'] as const;

/** The options are those of `etcdctl get`. */
const get = v.object({
  kind: v.literal('get'),
  key: bytes,
  span,
  limit: v.optional(int64),
  revision: v.optional(int64),
  only: v.optional(v.picklist(['keys', 'count'])),
  sortBy: v.optional(v.picklist(sortTargets)),
  descends: v.optional(v.boolean()),
  serializable: v.optional(v.boolean()),
  minCreate: v.optional(int64),
  maxCreate: v.optional(int64),
  minMod: v.optional(int64),
  maxMod: v.optional(int64),
});
export type Get = v.InferOutput<typeof get>;

const put = v.object({
  kind: v.literal('put'),
  key: bytes,
  /** null keeps the key's value. */
  value: v.nullable(bytes),
  /** null keeps the key's lease. */
  lease: v.nullable(leaseId),
});
export type Put = v.InferOutput<typeof put>;

const operation = v.variant('kind', [get, put, v.object({ kind: v.literal('del'), key: bytes, span })]);
export type TxnOperation = v.InferOutput<typeof operation>;

const operations = v.pipe(v.array(operation), v.maxLength(MAX_ENTRIES));
/** If all comparisons hold, etcd runs `success`, else `failure`. */
const transaction = v.object({
  comparisons: v.pipe(v.array(comparison), v.maxLength(MAX_ENTRIES)),
  success: operations,
  failure: operations,
});
export type Transaction = v.InferOutput<typeof transaction>;

export const branches = ['success', 'failure'] as const;
const branch = v.picklist(branches);
export type Branch = v.InferOutput<typeof branch>;

/**
 * Why an operation cannot be sent. `twice`: its branch puts a key twice, or puts and deletes it. `past`: it reads at a revision in a
 * transaction that writes. `large`: it would make etcd load more than `MAX_LOADED`.
 */
const flawReasons = ['twice', 'past', 'large'] as const;
const flaw = v.object({ branch, index: count, reason: v.picklist(flawReasons) });
export type Flaw = v.InferOutput<typeof flaw>;

/** What is wrong with a text. `line` counts from 1, and `found` is the start of the wrong word. */
const mistake = v.object({
  line: count,
  reason: v.picklist([
    ...flawReasons,
    'comparison',
    'target',
    'operator',
    'number',
    'lease',
    'command',
    'arguments',
    'emptyKey',
    'flag',
    'flagValue',
    'flagClash',
    'connectionFlag',
    'quote',
    'escape',
    'shell',
    'secondCommand',
    'fourthBlock',
    'tooMany',
  ]),
  found: v.string(),
});
export type Mistake = v.InferOutput<typeof mistake>;

const keyRow = v.object({
  key: bytes,
  /** Secrets are masked. null when only the keys were asked for. */
  preview: v.nullable(valuePreview),
  createRevision: decimal,
  modRevision: decimal,
  version: decimal,
  lease: v.nullable(v.string()),
});

/**
 * `count` is how many keys a get found in its range, a put replaced or a del deleted; null for a put whose previous value was not
 * read. `rows` are the first of those keys, as they were before a write. `isCut` says that the operation has more rows.
 */
const operationResult = v.object({ count: v.nullable(count), rows: v.array(keyRow), isCut: v.boolean() });
export type OperationResult = v.InferOutput<typeof operationResult>;

const done = v.object({
  kind: v.literal('done'),
  branch,
  revision: decimal,
  /** Whether each comparison held; null when the server's limit of operations left no room to ask. */
  held: v.nullable(v.array(v.boolean())),
  /** One for each operation of the branch. */
  results: v.array(operationResult),
  /** The entry in the journal; null when nothing was written, or it cannot be undone. */
  change: v.nullable(v.string()),
});
export type TxnDone = v.InferOutput<typeof done>;

/** Why a transaction cannot be undone: its previous values exceed `MAX_LOADED`, or the user may not read them. */
const noUndo = v.nullable(v.picklist(['large', 'unreadable']));
export type NoUndo = v.InferOutput<typeof noUndo>;

/** The keys that a del of a range would delete now, and the first of them. `count` is null when the user may not read them. */
const deletion = v.object({ branch, index: count, count: v.nullable(count), keys: v.array(bytes) });
export type Deletion = v.InferOutput<typeof deletion>;

const confirmation = v.object({ ...readFrom.entries, noUndo });
const question = v.object({ kind: v.literal('confirm'), deletions: v.array(deletion), confirmation });
export type TxnQuestion = v.InferOutput<typeof question>;

const runRequest = v.object({ connection: connectionRef, transaction, confirmed: v.optional(confirmation) });
export type RunRequest = v.InferOutput<typeof runRequest>;
const runResult = v.variant('kind', [done, question, v.object({ kind: v.literal('flawed'), flaw })]);
export type RunResult = v.InferOutput<typeof runResult>;

/** The first call of a transaction that deletes a range only counts the keys, so the question comes with the second. */
function intentOf({
  connection,
  transaction: { success, failure },
  confirmed,
}: RunRequest): WriteIntent | null {
  const writes = [...success, ...failure].filter((each) => each.kind !== 'get');
  const ranges = writes.filter((each) => each.kind === 'del' && each.span.kind !== 'key');
  if (writes.length === 0 || (ranges.length > 0 && !confirmed)) return null;
  const keys = writes
    .filter((each) => !ranges.includes(each))
    .map((each): IntendedKey => ({
      key: each.key,
      value: each.kind === 'put' ? (each.value ?? 'kept') : null,
    }));
  return { action: 'txn', to: connection, keys, count: ranges.length > 0 ? null : keys.length };
}

const reading = v.union([v.object({ transaction }), v.object({ mistake })]);
export type Reading = v.InferOutput<typeof reading>;

/** Transactions that the user writes. */
export const txn = {
  /** Reads the input of `etcdctl txn`, or one shell line of `etcdctl get`, `put` or `del`. */
  fromText: procedure.input(v.object({ text: v.pipe(v.string(), v.maxLength(MAX_TEXT)) })).output(reading),
  /** The input for `etcdctl txn`. */
  toText: procedure.input(v.object({ transaction })).output(v.object({ text: v.string() })),
  /**
   * Runs a transaction. One that deletes a range or cannot be undone is not sent at first: the answer is `confirm`, and the caller
   * repeats the call with that answer's `confirmation`.
   */
  run: writing(runRequest, intentOf).output(runResult),
};
