import { sharedLength } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { readEach } from '../../etcd/calls/value-pages';
import { countIn, rangeAround } from '../cluster/key-counts';
import type { ServerLimits } from '../cluster/server-limits';
import type { Target } from '../cluster/target';
import { writesOf } from '../rows/row';
import type { Rows } from '../rows/rows';

export interface BatchSize {
  readonly operations: number;
  readonly bytes: number;
}

/** How rows are sent. A nested transaction holds batches, and its own guard is on `ranges`, which cover all their keys. */
export type Layout =
  | { readonly kind: 'flat' }
  | { readonly kind: 'nested'; readonly size: BatchSize; readonly ranges: readonly KeyRange[] }
  | { readonly kind: 'batches'; readonly size: BatchSize; readonly batches: number };

/** etcd's default for `--max-txn-ops`, and a third of its default request size. */
const BATCH: BatchSize = { operations: 128, bytes: 512 * 1024 };
/** To check a range, the server reads all its keys with their values while every other write waits. */
const MAX_GUARDED_KEYS = 10_000;
/** The most that etcd recommends for `--max-request-bytes`. */
const MAX_REQUEST_BYTES = 10 * 2 ** 20;
/** For Raft's header with the user's name, and for each range or batch of a nested transaction. Bytes. */
const [HEADER, FRAMING] = [256, 32];

const operationsAt = (rows: Rows, index: number) => (rows.is(index, 'moves') ? 2 : 1);

/** Cuts rows into batches, in the order in which they must be written. A row that is larger than a batch travels alone. */
export function* batchesOf(rows: Rows, indexes: Uint32Array, size: BatchSize): Generator<Uint32Array> {
  const ordered = rows.isChained ? rows.vacatingFirst(indexes) : indexes;
  let [start, end, operations, bytes] = [0, 0, 0, HEADER];
  for (const index of ordered) {
    const [own, weight] = [operationsAt(rows, index), rows.weightAt(index)];
    if (end > start && (operations + own > size.operations || bytes + weight > size.bytes)) {
      yield ordered.subarray(start, end);
      [start, operations, bytes] = [end, 0, HEADER];
    }
    operations += own;
    bytes += weight;
    end++;
  }
  if (end > start) yield ordered.subarray(start);
}

interface LayoutNeeds {
  readonly target: Target;
  readonly limits: ServerLimits;
  readonly mayNest: boolean;
  readonly signal: AbortSignal;
}

/** One transaction if the rows fit into one, and batches otherwise. Asks the server for its limits. */
export async function layoutOf(rows: Rows, indexes: Uint32Array, needs: LayoutNeeds): Promise<Layout> {
  if (indexes.length <= 1) return { kind: 'flat' };
  const { limits, signal } = needs;
  const operations = indexes.reduce((sum, index) => sum + operationsAt(rows, index), 0);
  const bytes = indexes.reduce((sum, index) => sum + rows.weightAt(index), HEADER);
  const flat = await limits.operations(Math.min(operations, BATCH.operations), signal);
  if (operations <= MAX_GUARDED_KEYS && bytes <= MAX_REQUEST_BYTES) {
    if (operations <= flat) {
      if (await limits.allowsBytes(bytes, signal)) return { kind: 'flat' };
    } else if (needs.mayNest && !rows.isChained) {
      const nested = await nestedLayout(rows, indexes, { operations, bytes }, needs);
      if (nested) return nested;
    }
  }
  const size = { operations: flat, bytes: await limits.bytes(Math.min(bytes, BATCH.bytes), signal) };
  return { kind: 'batches', size, batches: [...batchesOf(rows, indexes, size)].length };
}

/** A nested transaction may be as long as the limit, less the longest list of its parent. So half of it each holds the most. */
async function nestedLayout(
  rows: Rows,
  indexes: Uint32Array,
  total: BatchSize,
  { target, limits, signal }: LayoutNeeds,
): Promise<Layout | null> {
  const limit = await limits.operations(
    Math.max(BATCH.operations, 2 * Math.ceil(Math.sqrt(total.operations)) + 2),
    signal,
  );
  const size = { operations: limit >> 1, bytes: Infinity };
  const outer = limit - size.operations;
  if (size.operations < 2 || [...batchesOf(rows, indexes, size)].length > outer) return null;
  const keys = [...indexes].flatMap((index) => writesOf(rows.at(index)).map(({ key }) => key));
  const ranges = rangesAround(keys, outer);
  const guard = ranges.reduce(
    (sum, { key, rangeEnd }) => sum + key.length + rangeEnd.length,
    2 * outer * FRAMING,
  );
  if (!(await limits.allowsBytes(total.bytes + guard, signal))) return null;
  const counts = await readEach(ranges, async (each) => ({
    result: await countIn(target, each, signal),
    bytes: 0,
  }));
  return counts.reduce((sum, count) => sum + count) <= MAX_GUARDED_KEYS
    ? { kind: 'nested', size, ranges }
    : null;
}

/** Up to `max` ranges that cover the keys. It cuts where neighbours share the least, since other keys are most likely there. */
function rangesAround(keys: readonly Uint8Array[], max: number): KeyRange[] {
  const sorted = keys.toSorted((some, other) => Buffer.compare(some, other));
  const gaps = sorted.map((key, at) => ({
    at,
    shared: at === 0 ? -1 : sharedLength(key, sorted[at - 1] ?? key),
  }));
  const starts = gaps
    .sort((some, other) => some.shared - other.shared)
    .slice(0, max)
    .map(({ at }) => at)
    .sort((some, other) => some - other);
  return starts.map((start, at) => rangeAround(sorted.slice(start, starts[at + 1])));
}
