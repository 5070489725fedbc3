import { compareMinors } from '@shared/etcd/versions';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { isFailure } from '../../base/failure';
import { alarms } from '../../etcd/calls/maintenance';
import { Auth } from '../../etcd/gen/auth_pb';
import type { EtcdChannel } from '../../etcd/client/channel';

const ROLE = 'quorate-save-index';

/**
 * Makes the members of etcd 3.4 save how far they have applied their log, which they do not after a change of the members. Without
 * that, 3.5 (seen with 3.5.30) applies the change again and marks the new member as removed, and 3.6 then shuts it out for good.
 * Adding and deleting a role forces the save, and changes no key or revision. Failed calls are ignored.
 */
export async function saveIndex(
  channel: EtcdChannel,
  {
    etcdVersion,
    did,
  }: { readonly etcdVersion: () => string; readonly did: (command: EtcdctlCommand) => void },
): Promise<void> {
  if (compareMinors(etcdVersion(), '3.5') >= 0) return;
  const calls = {
    add: () => channel.unary(Auth.method.roleAdd, { name: ROLE }),
    delete: () => channel.unary(Auth.method.roleDelete, { role: ROLE }),
  };
  for (const [verb, call] of Object.entries(calls)) {
    try {
      await call();
      did({ words: ['role', verb], args: [ROLE] });
    } catch (error) {
      // The role may be left from an app that was killed, or authentication is on.
      if (!isFailure(error)) throw error;
    }
  }
}

/**
 * Makes the members save how far their log is committed, which they do only with its next entry. Without that, a member of 3.4 to
 * 3.6 that is killed after a change of the members starts with the old ones, and may never find a quorum. Listing the alarms adds
 * an entry and changes nothing. A failed call is ignored.
 */
export async function saveCommit(channel: EtcdChannel): Promise<void> {
  await alarms(channel, { needsLeader: true }).catch((error: unknown) => {
    if (!isFailure(error)) throw error;
  });
}
