import type { Failure } from '../../base/failure';
import { asFailure } from '../failures';
import { Watch } from '../gen/watch_pb';
import type { EtcdChannel } from './channel';
import { exchange } from './exchange';

const EMPTY_RANGE = { key: Uint8Array.of(1), rangeEnd: Uint8Array.of(1) };
/** On a link without delay. Milliseconds. */
const DEADLINE_MS = 1000;

/**
 * Tells the lineage who answers at an endpoint that hides its status. It asks to watch an empty range: etcd refuses that to
 * everybody, with a header that names cluster, member, term and revision (tested on 3.5 to 3.7). Costs one round trip, and needs no user.
 * Returns the member's ID, 0 for a gRPC proxy, or the failure, such as NO_LEADER or LEARNER.
 */
export async function identify(
  channel: EtcdChannel,
  { extendsDeadline = false } = {},
): Promise<bigint | Failure> {
  const { endpoint, lineage, timeouts } = channel;
  const { order } = lineage.ask();
  return exchange(
    channel,
    Watch.method.watch,
    { requestUnion: { case: 'createRequest', value: EMPTY_RANGE } },
    { anonymous: true, extendsDeadline, deadlineMs: timeouts.answerMs(DEADLINE_MS) },
  ).then(({ header }) => {
    if (header?.clusterId) lineage.clusterIdentity.note(endpoint, order, header, null);
    return header?.memberId ?? 0n;
  }, asFailure);
}
