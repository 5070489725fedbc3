import { awaitsDowngrade, type MemberRow } from '@shared/contract/members';
import { compareMinors } from '@shared/etcd/versions';
import { Failure, isFailure } from '../../base/failure';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { cancelDowngrade } from '../../etcd/calls/cluster';
import type { EtcdChannel } from '../../etcd/client/channel';

/* While a downgrade is enabled, etcd adds a new member, but its process exits at once, whichever version it runs. */

const statusesOf = (rows: readonly MemberRow[]) =>
  rows.flatMap(({ status, failure }) => (failure ? [] : (status ?? [])));

/** The target of a downgrade that a member does not run yet. */
function pendingTarget(rows: readonly MemberRow[]): string | undefined {
  return statusesOf(rows).find(awaitsDowngrade)?.downgrade?.target;
}

/** Throws DOWNGRADE_ENABLED while a downgrade waits for the user to change the etcd. */
export function refuseDowngrade(rows: readonly MemberRow[]): void {
  const target = pendingTarget(rows);
  if (target !== undefined) throw new Failure('DOWNGRADE_ENABLED', { target });
}

/**
 * Ends a downgrade whose target the members already run. etcd does the same once every member answers, which a member that
 * cannot join never does. etcd 3.5 does not report a downgrade, so it always gets the call.
 */
export async function finishDowngrade(
  channel: EtcdChannel,
  rows: readonly MemberRow[],
  did: (command: EtcdctlCommand) => void,
): Promise<void> {
  const mayBeEnabled = statusesOf(rows).some(
    ({ version, downgrade }) => downgrade?.enabled ?? compareMinors(version, '3.5') === 0,
  );
  if (!mayBeEnabled || pendingTarget(rows) !== undefined) return;
  try {
    await cancelDowngrade(channel);
    did({ words: ['downgrade', 'cancel'] });
  } catch (error) {
    // There is no downgrade, or only root may ask. Neither should hold up the join.
    if (!isFailure(error) || !['ETCD_ERROR', 'AUTH_REQUIRED', 'PERMISSION_DENIED'].includes(error.code))
      throw error;
  }
}
