import { randomBytes } from 'node:crypto';
import { ROOT } from '@shared/contract/access';
import { isAccessDenied } from '@shared/contract/base/refusals';
import { Failure, isFailure } from '../base/failure';
import { newPassword } from '../base/secrets/new-password';
import { listRoles } from '../etcd/calls/roles';
import { listUsers, userRoles } from '../etcd/calls/users';
import { authStatusOf } from '../etcd/accounts/auth-status';
import { type Edits, isUnanswered, type Login } from './edits';
import { isMissing } from '../etcd/accounts/read-accounts';

/* The changes that could lock the connection out. For their failures see the contract. */

/** Gives the connection a user and a password, without asking etcd. */
export type SignIn = (login: Login) => Promise<void>;

export async function deleteUser(edits: Edits, name: string): Promise<void> {
  if (await dependsOn(edits, name)) throw new Failure('OWN_USER', { name });
  await edits.deleteUser(name);
}

export async function revokeRole(
  edits: Edits,
  {
    user,
    role,
    givesUpRoot,
  }: { readonly user: string; readonly role: string; readonly givesUpRoot: boolean },
): Promise<void> {
  if (role === ROOT && !givesUpRoot && (await dependsOn(edits, user)))
    throw new Failure('OWN_ROOT_ROLE', { name: user });
  await edits.revokeRole(user, role);
}

async function dependsOn({ client }: Edits, user: string): Promise<boolean> {
  return client.user === user && (await authStatusOf(client)).enabled;
}

export async function setPassword(edits: Edits, login: Login, signIn: SignIn): Promise<void> {
  const isOwn = edits.client.passwordUser === login.name;
  const tryIt = () => edits.as(login, () => userRoles(edits.client, login.name));
  try {
    await edits.changePassword(login);
  } catch (error) {
    if (!isOwn || !isUnanswered(error)) throw error;
    // The new password works only if the write was applied.
    await tryIt().catch(() => {
      throw error;
    });
  }
  if (isOwn) await signIn(login);
  else
    await tryIt().catch((error: unknown) => {
      if (refusesLogin(error)) throw new Failure('USER_WITHOUT_PASSWORD', { name: login.name });
    });
}

/**
 * etcd checks no password while authentication is off, so the sign-in can only be tried afterwards. Until it has worked, a user
 * whose password is certain stands by to turn authentication off again.
 */
export async function enableAuth(edits: Edits, rootPassword: string | null, signIn: SignIn): Promise<void> {
  const { client } = edits;
  if ((await authStatusOf(client)).enabled) return;
  const login = rootPassword === null ? null : { name: ROOT, password: rootPassword };
  const standby = await edits.allOrNothing(() => prepareRoot(edits, login));
  let isOn = false;
  try {
    await edits.enableAuth();
    isOn = true;
    // Only the role root may list the users.
    await (login ? edits.as(login, () => listUsers(edits.client)) : listUsers(client));
    if (login) await signIn(login);
  } catch (error) {
    if (isOn || isUnanswered(error)) await turnBack(edits, standby, signIn);
    else await edits.removeMade();
    if (!isOn || !refusesLogin(error)) throw error;
    throw new Failure('AUTH_TURNED_BACK', { name: login?.name ?? client.user ?? '' }, { cause: error });
  }
  if (standby === login) return;
  await edits
    .as(standby, () => edits.deleteUser(standby.name))
    .catch((cause: unknown) => {
      throw new Failure('ACCESS_LEFT_OVER', { names: [standby.name] }, { cause });
    });
}

/** Makes what etcd needs for authentication, and returns the user who stands by: a new root, or else a temporary user. */
async function prepareRoot(edits: Edits, login: Login | null): Promise<Login> {
  if (!(await listRoles(edits.client)).includes(ROOT)) await edits.addRole(ROOT);
  const isNew = login !== null && !(await listUsers(edits.client)).includes(ROOT);
  const standby = isNew
    ? login
    : { name: `quorate-${randomBytes(4).toString('hex')}`, password: newPassword() };
  await edits.addUser(standby.name, standby.password);
  await edits.grantRole(standby.name, ROOT);
  if (!isNew) await edits.grantRole(ROOT, ROOT);
  return standby;
}

async function turnBack(edits: Edits, standby: Login, signIn: SignIn): Promise<void> {
  await edits.as(standby, async () => {
    await edits.disableAuth().catch(async (cause: unknown) => {
      await signIn(standby);
      throw new Failure('AUTH_LEFT_ON', { name: standby.name }, { cause });
    });
    await edits.removeMade();
  });
}

/** Whether etcd answered, and does not take the user for who we hoped. */
function refusesLogin(error: unknown): boolean {
  if (!isFailure(error)) return false;
  const { value } = error;
  const hasNoPassword = value.code === 'ETCD_ERROR' && value.data.message.includes('no password user');
  return isAccessDenied(value.code) || hasNoPassword || isMissing(error);
}
