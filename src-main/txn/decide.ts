import type { Branch } from '@shared/contract/txn';
import { isFailure } from '../base/failure';
import type { Committed } from '../changes/writer';
import type { Compare, Operation } from '../etcd/calls/kv';
import type { ResponseOp } from '../etcd/gen/kv_pb';

export type Send = (request: {
  compare: Compare[];
  success: Operation[];
  failure: Operation[];
}) => Promise<Committed>;

interface Request {
  readonly compare: readonly Compare[];
  /** Further comparisons that always hold. */
  readonly readChecks?: readonly Compare[];
  readonly success?: Operation[];
  readonly failure?: Operation[];
}

export interface Decision {
  readonly branch: Branch;
  /** See `TxnDone`. */
  readonly held: boolean[] | null;
  readonly revision: bigint;
  readonly change: string | null;
  /** One for each operation of the branch. */
  readonly responses: readonly ResponseOp[];
}

/**
 * Sends a transaction, and learns which of its comparisons failed. etcd tells only whether all held. So the failure branch also gets
 * an empty nested transaction for each comparison, which etcd decides on the same state, before any write.
 */
export async function decide(
  { compare, readChecks = [], success = [], failure = [] }: Request,
  send: Send,
): Promise<Decision> {
  async function sendProbing(probed: readonly Compare[]): Promise<Decision> {
    const probes = probed.map((each): Operation => ({
      request: { case: 'requestTxn', value: { compare: [each] } },
    }));
    const request = { compare: [...compare, ...readChecks], success, failure: [...probes, ...failure] };
    const { answer, change } = await send(request);
    const { succeeded, header, responses } = answer;
    const sent = { revision: header?.revision ?? 0n, change };
    if (succeeded) return { ...sent, branch: 'success', held: compare.map(() => true), responses };
    const held = responses
      .slice(0, probes.length)
      .map(({ response }) => response.case === 'responseTxn' && response.value.succeeded);
    const unprobed = compare.length === 1 ? [false] : null;
    return {
      ...sent,
      branch: 'failure',
      held: probes.length > 0 ? held : unprobed,
      responses: responses.slice(probes.length),
    };
  }
  if (compare.length < 2) return sendProbing([]);
  return sendProbing(compare).catch((error: unknown) => {
    // etcd checks both limits before it does anything, and the transaction may fit without the probes.
    const isOverLimit = isFailure(error) && ['TOO_MANY_OPERATIONS', 'REQUEST_TOO_LARGE'].includes(error.code);
    if (!isOverLimit) throw error;
    return sendProbing([]);
  });
}
