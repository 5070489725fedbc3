import { setMaxListeners } from 'node:events';
import { type Accounts, MAX_NAMES, type Role, ROOT, type User } from '@shared/contract/access';
import { Failure, isFailure } from '../../base/failure';
import { isRefusal } from '../calls/grants';
import { listRoles, rolePermissions } from '../calls/roles';
import { listUsers, userRoles } from '../calls/users';
import type { EtcdClient } from '../client/client';
import { linkedAbort } from '../signals';

export type Listing = Pick<Accounts, 'isComplete' | 'users' | 'roles'>;

/** Some users and roles, by name. */
export interface Names {
  readonly users: ReadonlySet<string>;
  readonly roles: ReadonlySet<string>;
}

/** Each question is an entry in the Raft log. Those that arrive together share one write to disk. */
const AT_ONCE = 32;

/** All users and roles, with one call for each. A user who may not list them gets their own. TOO_MANY_ACCOUNTS. */
export async function readAll(client: EtcdClient, signal: AbortSignal): Promise<Listing> {
  const names = await Promise.all([listUsers(client, { signal }), listRoles(client, { signal })]).catch(
    (error: unknown) => {
      if (isRefusal(error) && client.user !== null) return client.user;
      throw error;
    },
  );
  if (typeof names === 'string') {
    const users = await readUsers(client, [names], signal);
    return { isComplete: false, users, roles: await readRoles(client, users[0]?.roles ?? [], signal) };
  }
  if (names.some(({ length }) => length > MAX_NAMES))
    throw new Failure('TOO_MANY_ACCOUNTS', { limit: MAX_NAMES });
  const [users, roles] = names;
  return {
    isComplete: true,
    users: await readUsers(client, users, signal),
    roles: await readRoles(client, roles, signal),
  };
}

/** The listing, with only these users and roles read again. */
export async function readAgain(
  client: EtcdClient,
  known: Listing,
  names: Names,
  signal: AbortSignal,
): Promise<Listing> {
  const users = replaced(known.users, names.users, await readUsers(client, [...names.users], signal));
  const roles = replaced(known.roles, names.roles, await readRoles(client, [...names.roles], signal));
  // etcd takes a deleted role from its users.
  const left = new Set(roles.map(({ name }) => name));
  const deleted = new Set(known.roles.map(({ name }) => name).filter((name) => !left.has(name)));
  const withoutDeleted = (user: User) => ({
    ...user,
    roles: user.roles.filter((role) => !deleted.has(role)),
  });
  return { isComplete: known.isComplete, users: users.map(withoutDeleted), roles };
}

function replaced<T extends { readonly name: string }>(
  known: readonly T[],
  names: ReadonlySet<string>,
  read: readonly T[],
): T[] {
  return [...known.filter(({ name }) => !names.has(name)), ...read].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  );
}

function readUsers(client: EtcdClient, names: readonly string[], cancel: AbortSignal): Promise<User[]> {
  return readEach(names, cancel, async (name, signal) => ({
    name,
    roles: [...(await userRoles(client, name, { signal }))],
  }));
}

function readRoles(client: EtcdClient, names: readonly string[], cancel: AbortSignal): Promise<Role[]> {
  return readEach(names, cancel, async (name, signal) => {
    const permissions = await rolePermissions(client, name, { signal });
    // Since 3.5, etcd makes up a permission for root, which cannot be revoked.
    return { name, permissions: name === ROOT ? [] : [...permissions] };
  });
}

/** Keeps the order, and leaves out the names that do not exist any more. */
async function readEach<T>(
  names: readonly string[],
  cancel: AbortSignal,
  read: (name: string, signal: AbortSignal) => Promise<T>,
): Promise<T[]> {
  const asking = linkedAbort(cancel);
  setMaxListeners(0, asking.signal);
  const readOne = (name: string) =>
    read(name, asking.signal).then(
      (found) => [found],
      (error: unknown) => {
        if (isMissing(error)) return [];
        throw error;
      },
    );
  try {
    const all: T[] = [];
    for (let from = 0; from < names.length; from += AT_ONCE)
      all.push(...(await Promise.all(names.slice(from, from + AT_ONCE).map(readOne))).flat());
    return all;
  } finally {
    asking.abort();
    void asking.dispose();
  }
}

/** Whether etcd answered that a user or a role does not exist. */
export function isMissing(error: unknown): boolean {
  if (!isFailure(error) || error.value.code !== 'ETCD_ERROR') return false;
  return /^(?:user|role) name not found$/.test(error.value.data.message);
}
