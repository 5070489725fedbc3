import { isProxy, memberList } from '../calls/cluster';
import { asFailure } from '../failures';
import type { EtcdChannel } from '../links/channel';
import { showsLife } from '../links/verdict';
import type { WatchAnswer } from './watch-response';

/*
 * etcd sends a watch its past in batches. Its gRPC proxy treats a watch as up to date after the first one, and merges it with any
 * other watch of that range: the other batches are lost. So behind the proxy a watch starts again after each batch.
 */

/** Revisions in one batch (`watchBatchMaxRevs` in etcd's mvcc). */
const BATCH = 1000n;

/** Whether more batches may follow a response. Everything up to `covered` had arrived before it. */
export function mayBeCutShort({ events, revision, fragment }: WatchAnswer, covered: bigint): boolean {
  return (
    events !== null &&
    !fragment &&
    events.last > covered &&
    events.last < revision &&
    revision - covered > BATCH
  );
}

/** Whether the endpoint is that proxy, or does not answer. Costs one MemberList. */
export function mayBeProxy(channel: EtcdChannel, signal: AbortSignal): Promise<boolean> {
  return memberList(channel, { signal, stretches: true }).then(
    (members) => members.some(isProxy),
    (error: unknown) => !showsLife(asFailure(error)),
  );
}
