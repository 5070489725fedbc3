import { quorumOf } from '@shared/etcd/quorum';
import { alarms } from '../../etcd/calls/maintenance';
import { asFailure } from '../../etcd/failures';
import { KV } from '../../etcd/gen/kv_pb';
import { votingNodes } from '../node/member-of';
import type { LocalNode } from '../node/node';

/** For each call. Milliseconds. */
const DEADLINE_MS = 1000;

/**
 * Whether a majority of the voters serves, and one of them confirms a read and commits an entry. Their states alone prove
 * nothing, because nodes that were just cut off still name their leader. Takes two seconds at most.
 */
export async function hasQuorum(nodes: readonly LocalNode[]): Promise<boolean> {
  const voters = votingNodes(nodes);
  const serving = voters.filter(({ serves }) => serves);
  if (serving.length < quorumOf(voters.length)) return false;
  return (await Promise.all(serving.map(reachesQuorum))).includes(true);
}

async function reachesQuorum(node: LocalNode): Promise<boolean> {
  const channel = node.openChannel({ deadlineMs: DEADLINE_MS });
  try {
    // For a user who may not read, only the read is proof, because etcd asks the quorum before it checks the user.
    await channel.unary(KV.method.range, { key: Uint8Array.of(0), countOnly: true });
    // A read needs only heartbeats, which a member with another history answers too.
    await alarms(channel);
    return true;
  } catch (error) {
    return ['AUTH_REQUIRED', 'PERMISSION_DENIED'].includes(asFailure(error).code);
  } finally {
    channel.dispose();
  }
}
