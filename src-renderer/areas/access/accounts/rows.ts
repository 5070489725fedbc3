import type { Accounts } from '@shared/contract/access';
import type { AccountKind } from './choice';
import { permissionsText } from './words';

/** A user or a role, as its list shows it. */
export interface AccountRow {
  readonly name: string;
  /** A user's roles, or a role's permissions. */
  readonly has: string;
  /** How many users have the role; null for a user. */
  readonly users: number | null;
}

export function rowsOf({ users, roles }: Accounts, kind: AccountKind): readonly AccountRow[] {
  if (kind === 'user')
    return users.map(({ name, roles: own }) => ({ name, has: own.join(', '), users: null }));
  const counts = new Map<string, number>();
  for (const role of users.flatMap((user) => user.roles)) counts.set(role, (counts.get(role) ?? 0) + 1);
  return roles.map((role) => ({
    name: role.name,
    has: permissionsText(role),
    users: counts.get(role.name) ?? 0,
  }));
}

/** The names of the users who have a role. */
export function usersWith({ users }: Accounts, role: string): readonly string[] {
  return users.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
}
