import { MAX_ASKED_KEYS, type ResolvedWrite } from '@shared/contract/base/writes';
import { Failure } from '../base/failure';
import type { JournalEntry } from './journal/entry';
import type { Plan } from './plan';
import { type KeyWrite, writesOf } from './rows/row';
import type { Rows } from './rows/rows';

/** What applying a plan would write. Waits until the plan is ready. READ_ONLY for one that only compares. */
export async function intendedByPlan(plan: Plan): Promise<ResolvedWrite> {
  const { target } = await plan.ready();
  if (!target) throw new Failure('READ_ONLY', { action: 'Txn' });
  const keys = keysOf(plan.rows, plan.rows.checked(), ({ after }) => after?.value ?? null);
  return { connection: target.connection, ...keys };
}

/** What undoing a change would write. CANNOT_UNDO. */
export function intendedByUndo({ change, rows, unsure }: JournalEntry): ResolvedWrite {
  const { connection, subject, undo } = change;
  if (!rows || (undo !== 'possible' && undo !== 'undone')) throw new Failure('CANNOT_UNDO', {});
  const written = rows.where((index) => rows.is(index, 'written') || unsure.has(index));
  return {
    connection,
    subject,
    ...keysOf(rows, written, ({ before }) => before && (before.value ?? 'unknown')),
  };
}

/** A move counts as two keys. */
function keysOf(
  rows: Rows,
  indexes: Uint32Array,
  valueOf: (write: KeyWrite) => Uint8Array | null | 'unknown',
) {
  const keys = [...indexes.subarray(0, MAX_ASKED_KEYS)].flatMap((index) => {
    const writes = writesOf(rows.at(index));
    return writes.map((write) => {
      const [value, twin] = [valueOf(write), writes.find((other) => other !== write)];
      // Copies, because the rows may be released while the question is prepared.
      return {
        key: new Uint8Array(write.key),
        value: value instanceof Uint8Array ? new Uint8Array(value) : value,
        ...(twin && { twin: new Uint8Array(twin.key) }),
      };
    });
  });
  const keysPerRow = keys.some((each) => 'twin' in each) ? 2 : 1;
  return { keys, count: indexes.length * keysPerRow };
}
