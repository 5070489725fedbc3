import { isFailure } from '../base/failure';
import type { CallOptions } from '../etcd/client/call-options';
import { KV } from '../etcd/gen/kv_pb';
import { compactCommand, compactTo, LONG_MS, presentRevision } from '../members/alarm-steps';
import { answeringIn, askMembers } from './readiness';
import type { Target } from './target';

/**
 * Discards the history before `revision`. etcd counts freed pages as in use for up to three more commits, and during a NOSPACE alarm no
 * write brings one. So the last two revisions get compactions of their own, whose commits make each member report its gain.
 */
export async function compactHistory(target: Target, revision: bigint, options: CallOptions): Promise<void> {
  const { client, members, recorded } = target;
  await recorded(compactCommand(revision), async () => {
    const exists = revision <= (await presentRevision(client, options));
    const before = exists ? [revision - 2n, revision - 1n].filter((each) => each > 1n) : [];
    for (const each of before) await compactEverywhere(target, each, options);
    await compactEverywhere(target, revision, options);
  });
  await members.refresh();
}

/**
 * etcd waits only for the member that was asked. Each other voter refuses the same compaction, but only once it has finished
 * it. One that fails otherwise compacts when it is back.
 */
async function compactEverywhere(
  { client, members }: Target,
  revision: bigint,
  options: CallOptions,
): Promise<void> {
  await compactTo(client, revision, options);
  const voters = answeringIn(await askMembers(members)).filter(({ isLearner }) => !isLearner);
  const waitFor = (endpoint: string) =>
    client
      .callAt(
        endpoint,
        KV.method.compact,
        { revision, physical: true },
        { ...options, deadlineMs: LONG_MS, needsLeader: true },
      )
      .catch((error: unknown) => {
        if (!isFailure(error)) throw error;
      });
  await Promise.all(voters.map(({ endpoint }) => waitFor(endpoint)));
  options.signal?.throwIfAborted();
}
