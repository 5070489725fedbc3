import {
  type Accounts,
  type Holder,
  type Permission,
  type PermissionMark,
  ROOT,
} from '@shared/contract/access';
import type { KeyRange } from '@shared/contract/keys';
import { isSameRange } from '@shared/key-ranges';
import { rangesOutOf } from '../etcd/namespace/ranges';
import { type Grants, mergeRanges, permittedIn, within } from '../etcd/ranges';

/* What the roles allow, worked out as etcd does: the permissions of all of a user's roles add up. */

type Roles = Pick<Accounts, 'roles'>;
type Users = Roles & Pick<Accounts, 'users'>;

const ALL_KEYS: KeyRange = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** What a user may do, in order and without overlaps. Nothing for a user who does not exist. */
export function permittedTo(accounts: Users, user: string): Permission[] {
  const byRole = permissionsByRole(accounts);
  const roles = accounts.users.find(({ name }) => name === user)?.roles ?? [];
  return permittedIn(ALL_KEYS, grantsIn(roles.flatMap((role) => byRole.get(role) ?? [])));
}

/** The users whose roles allow anything in a range. */
export function holdersOf(accounts: Users, range: KeyRange): Holder[] {
  const byRole = new Map<string, Permission[]>();
  for (const [role, permissions] of permissionsByRole(accounts)) {
    const parts = permittedIn(range, grantsIn(permissions));
    if (parts.length > 0) byRole.set(role, parts);
  }
  const [whole = range] = within(range, [ALL_KEYS]);
  const extentOf = ([first]: readonly KeyRange[]): Holder['read'] => {
    if (!first) return 'none';
    return isSameRange(first, whole) ? 'all' : 'part';
  };
  return accounts.users.flatMap(({ name, roles: own }) => {
    const roles = own.filter((role) => byRole.has(role));
    if (roles.length === 0) return [];
    const { read, write } = grantsIn(roles.flatMap((role) => byRole.get(role) ?? []));
    return [{ user: name, read: extentOf(read), write: extentOf(write), roles }];
  });
}

/** Every role's permissions, as far as they lie in the namespace. */
export function marksOf({ roles, namespace }: Roles & Pick<Accounts, 'namespace'>): PermissionMark[] {
  return roles.flatMap(({ name, permissions }) =>
    permissions.flatMap(({ access, ...range }) =>
      rangesOutOf(namespace, mergeRanges([range])).map((inside) => ({ ...inside, access, role: name })),
    ),
  );
}

/** A user can have the role root even if no role of that name was added. */
function permissionsByRole({ roles }: Roles): ReadonlyMap<string, readonly Permission[]> {
  const byRole = new Map(roles.map(({ name, permissions }) => [name, permissions]));
  return byRole.set(ROOT, [{ ...ALL_KEYS, access: 'readwrite' }]);
}

function grantsIn(permissions: readonly Permission[]): Grants {
  return {
    read: mergeRanges(permissions.filter(({ access }) => access !== 'write')),
    write: mergeRanges(permissions.filter(({ access }) => access !== 'read')),
  };
}
