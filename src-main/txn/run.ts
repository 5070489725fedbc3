import type { RunRequest, RunResult } from '@shared/contract/txn';
import { recorded, type Recorder } from '../base/etcdctl/recorder';
import type { ChangeWriter } from '../changes/writer';
import type { Connections } from '../connections/connections';
import { asReadFrom, expectedClusterOf } from '../etcd/expected-cluster';
import type { Values } from '../values/values';
import { flawOf, placed, writes } from './operations';
import { shown } from './outcome';
import { loadsAll } from './request';
import { runReads } from './run-reads';
import { runWrites } from './run-writes';
import { deletesRange, deletionsOf, largeRead, whyNoUndo } from './survey';
import { transactionCommand } from './text/write';

export interface Needs {
  readonly connections: Pick<Connections, 'client'>;
  readonly changes: ChangeWriter;
  readonly values: Pick<Values, 'previews'>;
  readonly commands: Recorder;
}

/** See `txn.run` in the contract. `signal` does not cancel a write that was sent, because its outcome would then be unknown. */
export function runTransaction(needs: Needs, request: RunRequest, signal?: AbortSignal): Promise<RunResult> {
  const { connection, transaction } = request;
  return recorded(
    needs.commands,
    { connection, area: 'keys', command: transactionCommand(transaction) },
    () => run(needs, request, signal),
    ({ kind }) => kind === 'done',
  );
}

async function run(
  { connections, changes, values }: Needs,
  request: RunRequest,
  signal: AbortSignal | undefined,
): Promise<RunResult> {
  const { connection, transaction, confirmed } = request;
  const client = connections.client(connection);
  const isWriting = writes(transaction);
  const reading = { ...(signal && { signal }), ...(isWriting && { heldAs: 'Txn' }) };
  // In a transaction that writes, the check of each get's keys makes etcd load them all: see `txnRequest`.
  const flaw =
    flawOf(transaction) ?? (await largeRead(client, transaction, isWriting ? () => true : loadsAll, reading));
  if (flaw) return { kind: 'flawed', flaw };
  if (!isWriting) return shown(request, await runReads(client, transaction, reading), values);

  const noUndo = await whyNoUndo(client, transaction, reading);
  const needsConsent =
    noUndo !== null || placed(transaction).some(({ operation }) => deletesRange(operation));
  const hasConsent = confirmed !== undefined && (noUndo === null || confirmed.noUndo !== null);
  if (needsConsent && !hasConsent) {
    const deletions = await deletionsOf(client, transaction, reading);
    return { kind: 'confirm', deletions, confirmation: { ...asReadFrom(client.lineage.present), noUndo } };
  }
  const writing = { unsent: signal, ...(confirmed && expectedClusterOf(confirmed)) };
  return shown(request, await runWrites({ client, changes }, request, noUndo, writing), values);
}
