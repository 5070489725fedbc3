import { Failure } from '../../base/failure';
import { isTooMuch } from '../cluster/server-limits';
import { keyText } from '../rows/naming';
import type { Rows } from '../rows/rows';
import { guarded } from './guarded';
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
export function writeBatches(run: Run, batches: IterableIterator<Uint32Array>): Promise<void> {
  return pipelined(batches, (batch) => writeBatch(run, batch), run.rows.isChained ? 1 : PIPELINE);
}

async function writeBatch(run: Run, batch: Uint32Array): Promise<void> {
  for (let open = batch; open.length > 0;) {
    let answer;
    try {
      answer = await run.send(guarded(run.rows, open), open);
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
export function tooLarge(rows: Rows, index: number): Failure {
  return new Failure('REQUEST_TOO_LARGE', { bytes: rows.weightAt(index), key: keyText(rows.at(index).key) });
}
