import { withoutRemoved } from '@shared/contract/nodes';
import { quorumOf } from '@shared/etcd/quorum';
import { asFailure } from '../../etcd/failures';
import { KV } from '../../etcd/gen/kv_pb';
import { EtcdChannel } from '../../etcd/links/channel';
import type { LocalNode } from '../node/node';
import { clientUrl } from '../process/plan';

/** Milliseconds. */
const READS_WITHIN_MS = 1000;

/**
 * Whether a majority of the voters serves, and one of them confirms a linearizable read. Their states alone prove nothing,
 * because nodes that were just cut off still name their leader. Takes a second at most.
 */
export async function hasQuorum(nodes: readonly LocalNode[]): Promise<boolean> {
  const voters = withoutRemoved(nodes).filter(({ record }) => !record.isLearner && !record.joins);
  const serving = voters.filter(({ serves }) => serves);
  if (serving.length < quorumOf(voters.length)) return false;
  return (await Promise.all(serving.map(confirmsRead))).includes(true);
}

async function confirmsRead({ record }: LocalNode): Promise<boolean> {
  const channel = new EtcdChannel(clientUrl(record), { deadlineMs: READS_WITHIN_MS });
  try {
    await channel.unary(KV.method.range, { key: Uint8Array.of(0), countOnly: true });
    return true;
  } catch (error) {
    // etcd checks the user only after it has asked the quorum.
    return asFailure(error).code === 'AUTH_REQUIRED';
  } finally {
    channel.dispose();
  }
}
