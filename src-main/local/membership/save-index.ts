import { isFailure } from '../../base/failure';
import type { EtcdctlCommand } from '../../base/recorder';
import { Auth } from '../../etcd/gen/auth_pb';
import type { EtcdChannel } from '../../etcd/links/channel';

const ROLE = 'quorate-save-index';

/**
 * Makes the members of etcd 3.4 save how far they have applied their log, which they do not after a change of the members. Without
 * that, 3.5 (seen with 3.5.30) applies the change again and marks the new member as removed, and 3.6 then shuts it out for good.
 * Adding and deleting a role forces the save, and changes no key or revision. Failed calls are ignored.
 */
export async function saveIndex(channel: EtcdChannel, did: (command: EtcdctlCommand) => void): Promise<void> {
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
