import type { CallOptions } from '../etcd/client/call-options';
import { compactCommand, compactTo, presentRevision } from '../members/alarm-steps';
import type { Target } from './target';

/**
 * Discards the history before `revision`. etcd counts freed pages as in use until its next commits, and during a NOSPACE alarm no
 * write brings one. So the last revision gets a compaction of its own, whose commits make each member report its gain.
 */
export async function compactHistory(
  { client, members, recorded }: Target,
  revision: bigint,
  options: CallOptions,
): Promise<void> {
  await recorded(compactCommand(revision), async () => {
    const exists = revision <= (await presentRevision(client, options));
    if (exists && revision > 2n) await compactTo(client, revision - 1n, options);
    await compactTo(client, revision, options);
  });
  await members.refresh();
}
