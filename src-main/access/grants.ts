import { bytesEqual } from '@shared/bytes';
import { type Permission, ROOT } from '@shared/contract/access';
import { isSameRange } from '@shared/key-ranges';
import { Failure } from '../base/failure';
import { rolePermissions } from '../etcd/calls/roles';
import type { Edits, Login } from './edits';

/**
 * Adds a permission, or replaces the one on the same keys. etcd looks only at the first permission that begins at the same key. If
 * that has another end, etcd keeps the old permission beside the new one, so the old one is revoked first.
 */
export async function replacePermission(edits: Edits, role: string, permission: Permission): Promise<void> {
  const alike = (await rolePermissions(edits.client, role)).filter(({ key }) =>
    bytesEqual(key, permission.key),
  );
  if (alike.length > 1 && alike.some((each) => isSameRange(each, permission)))
    await edits.revokePermission(role, permission);
  await edits.grantPermission(role, permission);
}

/** Makes a user with these roles, or nothing. */
export function addUserWithRoles(
  edits: Edits,
  { user, password, roles }: { user: string; password: string | null; roles: readonly string[] },
): Promise<void> {
  return edits.allOrNothing(async () => {
    await edits.addUser(user, password);
    for (const role of roles) await edits.grantRole(user, role);
  });
}

/** Makes a role with one permission and a user who has it, both of one name, or nothing. */
export async function addService(
  edits: Edits,
  { name, password }: Login,
  permission: Permission,
): Promise<void> {
  // etcd knows this role even if nobody added it, and the service would be allowed everything.
  if (name === ROOT) throw new Failure('ROLE_EXISTS', { name });
  await edits.allOrNothing(async () => {
    await edits.addUser(name, password);
    await edits.addRole(name);
    await edits.grantPermission(name, permission);
    await edits.grantRole(name, name);
  });
}
