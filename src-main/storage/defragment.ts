import type { JobResult } from '@shared/contract/jobs';
import type { MembersState } from '@shared/contract/members';
import { defragmentOrder } from '@shared/etcd/space';
import { Failure } from '../base/failure';
import { expectedClusterOf } from '../etcd/expected-cluster';
import type { JobReport } from '../jobs/running-job';
import { defragment, defragmentCommand, presentRevision } from '../members/alarm-steps';
import { retrying } from '../members/changes/retrying';
import { appliedUpTo, committedIndex } from './catch-up';
import { type Answering, answeringIn, askMembers, askUnless, hindranceIn, obstacleIn } from './readiness';
import type { Target } from './target';

/** A member applies its backlog within seconds, but may need a whole snapshot from the leader. Milliseconds. */
const CATCH_UP_MS = 300_000;

export interface DefragmentOptions {
  /** The cluster that the user saw; OTHER_CLUSTER when another one would get the call. */
  readonly clusterId?: string | undefined;
  /** Whether to go on in an unhealthy cluster, with the members that answer. */
  readonly force?: boolean | undefined;
}

/**
 * Defragments the voters that the endpoints lead to, one at a time. It chooses each member only when the one before has caught
 * up, because the leader may change meanwhile. Stops at the first failure.
 */
export async function defragmentInTurn(
  target: Target,
  { clusterId, force = false }: DefragmentOptions,
  { signal, step, progress }: JobReport<'defragment'>,
): Promise<JobResult<'defragment'>> {
  const { client, members, recorded } = target;
  const done = new Set<string>();
  const leftOf = (all: readonly Answering[]) =>
    defragmentOrder(all).filter(({ memberId }) => !done.has(memberId));
  let releasedBytes = 0;
  for (;;) {
    step('checking', {});
    const left = leftOf(
      answeringIn(await (force ? askUnless(members, obstacleIn) : healthy(target, signal))),
    );
    const [next] = left;
    if (!next) break;
    const { endpoint, name: member } = next;
    const total = done.size + left.length;
    progress({ done: done.size, total, unit: 'steps' });

    signal.throwIfAborted();
    step(next.isLeader ? 'leader' : 'follower', { member });
    clusterId ??= next.clusterId;
    const options = { ...expectedClusterOf({ clusterId }), signal };
    await recorded(defragmentCommand(endpoint), () => defragment(client, endpoint, options));
    done.add(next.memberId);

    step('catchingUp', { member });
    const now = answeringIn(await askMembers(members));
    const isCutOff = force && next.leader === null;
    const index = isCutOff ? 0n : committedIndex(now);
    const after = await appliedUpTo(client, { endpoint, index, limitMs: CATCH_UP_MS }, signal);
    if (!after) throw new Failure('MEMBER_NOT_CAUGHT_UP', { member });
    const [beforeBytes, afterBytes] = [next.dbSize ?? 0, after.dbSize ?? 0];
    releasedBytes += Math.max(0, beforeBytes - afterBytes);
    step('released', { member, beforeBytes, afterBytes });
    progress({ done: done.size, total, unit: 'steps' });
    if (left.length === 1) break;
  }
  return { count: done.size, releasedBytes };
}

/** The members' status, once the cluster is healthy. It gets 10 s for that, as for an election. */
function healthy({ client, members }: Target, signal: AbortSignal): Promise<MembersState> {
  const check = async () => {
    signal.throwIfAborted();
    const state = await askUnless(members, hindranceIn);
    // A linearizable read proves a quorum, also among members that no endpoint leads to.
    await presentRevision(client, { signal });
    return state;
  };
  return retrying(check, ({ code }) => code === 'MEMBER_UNHEALTHY' || code === 'NO_LEADER');
}
