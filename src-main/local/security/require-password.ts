import { ROOT } from '@shared/contract/access';
import type { EtcdctlCommand } from '../../base/etcdctl/recorder';
import { isFailure } from '../../base/failure';
import type { EtcdChannel } from '../../etcd/client/channel';
import { Auth } from '../../etcd/gen/auth_pb';

const ANONYMOUS = { anonymous: true, needsLeader: true };

/**
 * Turns authentication on, with that password for root. Changes nothing where it is on already, and can run again after it was
 * interrupted. Fails as calls do.
 */
export async function requirePassword(
  channel: EtcdChannel,
  rootPassword: () => string,
  did: (command: EtcdctlCommand) => void,
): Promise<void> {
  const listed = await channel.unary(Auth.method.userList, {}, ANONYMOUS).catch((error: unknown) => {
    if (isFailure(error) && error.code === 'AUTH_REQUIRED') return null;
    throw error;
  });
  if (!listed) return;
  const root = { name: ROOT, password: rootPassword() };
  if (listed.users.includes(ROOT)) {
    await channel.unary(Auth.method.userChangePassword, root, ANONYMOUS);
    did({ words: ['user', 'passwd'], args: [ROOT] });
  } else {
    await channel.unary(Auth.method.userAdd, { ...root, options: { noPassword: false } }, ANONYMOUS);
    did({ words: ['user', 'add'], args: [ROOT] });
  }
  const { roles } = await channel.unary(Auth.method.roleList, {}, ANONYMOUS);
  if (!roles.includes(ROOT)) {
    await channel.unary(Auth.method.roleAdd, { name: ROOT }, ANONYMOUS);
    did({ words: ['role', 'add'], args: [ROOT] });
  }
  await channel.unary(Auth.method.userGrantRole, { user: ROOT, role: ROOT }, ANONYMOUS);
  did({ words: ['user', 'grant-role'], args: [ROOT, ROOT] });
  await channel.unary(Auth.method.authEnable, {}, ANONYMOUS);
  did({ words: ['auth', 'enable'] });
}
