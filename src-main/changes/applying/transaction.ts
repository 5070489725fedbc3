import { Failure } from '../../base/failure';
import { noPutsAfter, type Operation, txn } from '../../etcd/calls/kv';
import { never } from '../cluster/server-limits';
import { pipelined, writeBatches } from './batches';
import { guarded } from './guarded';
import { batchesOf, type Layout } from './layout';
import { type Inspection, keysChanged, type Run } from './run';

type Nested = Extract<Layout, { kind: 'nested' }>;

/** How often a transaction is sent when its guard fails although its own keys are unchanged. */
const TRIES = 8;

/** Writes all rows at one revision, or none: KEYS_CHANGED, RANGE_BUSY. */
export async function writeTransaction(run: Run, nested: Nested | null, signal: AbortSignal): Promise<void> {
  const { rows } = run;
  let open = rows.isChained ? rows.vacatingFirst(rows.checked()) : rows.checked();
  if (nested) await rehearse(run, open, nested, signal);
  for (let tries = 0; ; tries++) {
    const found = await run.inspect(open);
    if (found.changed.length > 0) throw keysChanged(found.changed);
    ({ open } = found);
    if (open.length === 0) return;
    if (tries === TRIES) throw new Failure('RANGE_BUSY', {});
    if (await (nested ? sendNested(run, found, nested) : sendFlat(run, open))) return;
  }
}

async function sendFlat(run: Run, open: Uint32Array): Promise<boolean> {
  const answer = await run.send(guarded(run.rows, open), open);
  if (answer?.succeeded) run.written(open);
  return answer?.succeeded ?? false;
}

/**
 * The outer guard proves that no key was put since the inspection. It cannot see a deletion, so each batch inside also
 * guards its own keys. If a key was deleted in that moment, the rest of its batch follows in a second transaction.
 */
async function sendNested(
  run: Run,
  { open, revision }: Inspection,
  { size, ranges }: Nested,
): Promise<boolean> {
  const batches = [...batchesOf(run.rows, open, size)];
  const compare = ranges.map((keys) => noPutsAfter(keys, revision));
  const success = batches.map((batch): Operation => ({
    request: { case: 'requestTxn', value: guarded(run.rows, batch) },
  }));
  const answer = await run.send({ compare, success }, open, txn);
  if (!answer?.succeeded) return false;
  const refused: Uint32Array[] = [];
  for (const [at, batch] of batches.entries()) {
    const inner = answer.responses[at]?.response;
    if (inner?.case === 'responseTxn' && inner.value.succeeded) run.written(batch);
    else refused.push(batch);
  }
  await writeBatches(run, refused.values());
  return true;
}

/**
 * Older servers check neither permissions (3.4.23) nor the quota (3.5.30) inside a nested transaction. So each batch is first
 * sent by itself, with a guard that never holds: the server checks both, and writes nothing.
 */
function rehearse(
  { rows, target }: Run,
  open: Uint32Array,
  { size }: Nested,
  signal: AbortSignal,
): Promise<void> {
  const compare = [never(rows.at(0).key)];
  return pipelined(batchesOf(rows, open, size), async (batch) => {
    const request = { compare, success: guarded(rows, batch).success };
    const send = () => txn(target.client, request, { signal, ...target.expected });
    await send().catch((error: unknown) => {
      if (error instanceof Failure && error.code === 'OUTCOME_UNKNOWN' && !signal.aborted) return send();
      throw error;
    });
  });
}
