import { Failure } from '../../base/failure';
import { countIn, rangeAround } from '../cluster/key-counts';
import { isTooMuch, type ServerLimits } from '../cluster/server-limits';
import { keyText } from '../rows/naming';
import type { Rows } from '../rows/rows';
import { guarded, guardedAsVacant } from './guarded';
import { batchesOf, type BatchSize } from './layout';
import type { Run } from './run';

/** Batches that are under way at once. More would be no faster, and would make other clients wait longer. */
const PIPELINE = 4;

/** Calls `send` for each batch, `width` at a time. After a failure it waits for those under way, so that the count is exact. */
export async function pipelined(
  batches: IterableIterator<Uint32Array>,
  send: (batch: Uint32Array) => Promise<unknown>,
  width = PIPELINE,
): Promise<void> {
  const errors: unknown[] = [];
  const lane = async () => {
    try {
      for (const batch of batches) {
        if (errors.length > 0) return;
        await send(batch);
      }
    } catch (error) {
      errors.push(error);
    }
  };
  await Promise.all(Array.from({ length: width }, lane));
  if (errors.length > 0) throw errors[0];
}

/** Writes batches. A key that has changed since the plan is left alone and noted, and the other rows are written. */
export function writeBatches(
  run: Run,
  batches: IterableIterator<Uint32Array>,
  firstGuard = guarded,
): Promise<void> {
  return pipelined(batches, (batch) => writeBatch(run, batch, firstGuard), run.rows.isChained ? 1 : PIPELINE);
}

/** Writes all rows in batches. A row that is sure to be refused stops it before the first write. */
export async function writeAll(
  run: Run,
  size: BatchSize,
  limits: ServerLimits,
  signal: AbortSignal,
): Promise<void> {
  const { rows, target } = run;
  const all = rows.checked();
  const largest = all.reduce((most, index) => (rows.weightAt(index) > rows.weightAt(most) ? index : most));
  const { key, after } = rows.at(largest);
  if (!(await limits.allowsBytes(2 * key.length + (after?.value.length ?? 0), signal)))
    throw tooLarge(rows, largest);
  const areNew =
    rows.keys.isSorted && all.every((index) => rows.kindAt(index) === 'new' && !rows.is(index, 'moves'));
  const ends = [rows.at(0).key, rows.at(rows.length - 1).key];
  const isVacant = areNew && (await countIn(target, rangeAround(ends), signal)) === 0;
  return writeBatches(run, batchesOf(rows, all, size), isVacant ? guardedAsVacant : guarded);
}

async function writeBatch(run: Run, batch: Uint32Array, firstGuard = guarded): Promise<void> {
  for (let open = batch, guard = firstGuard; open.length > 0; guard = guarded) {
    let answer;
    try {
      answer = await run.send(guard(run.rows, open), open);
    } catch (error) {
      // Members can have different limits.
      if (!isTooMuch(error)) throw error;
      if (open.length === 1) throw tooLarge(run.rows, open[0] ?? 0);
      await writeBatch(run, open.subarray(0, open.length >> 1));
      open = open.subarray(open.length >> 1);
      continue;
    }
    if (answer?.succeeded) {
      run.written(open);
      return;
    }
    const found = await run.inspect(open);
    for (const key of found.changed) run.conflicts.add(key);
    open = found.open;
  }
}

/** REQUEST_TOO_LARGE with the row's key, since the user cannot know which one it was. */
function tooLarge(rows: Rows, index: number): Failure {
  return new Failure('REQUEST_TOO_LARGE', { bytes: rows.weightAt(index), key: keyText(rows.at(index).key) });
}
