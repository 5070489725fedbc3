import { setMaxListeners } from 'node:events';
import type { KeyRange } from '@shared/contract/keys';
import { isSameRange } from '@shared/key-ranges';
import { Failure } from '../../base/failure';
import type { EtcdClient } from '../client/client';
import { MAX_GRANTS_KIB, MAX_REPORTED_RANGES_KIB } from '../limits';
import { rangesOutOf } from '../namespace/ranges';
import { type Grants, kibOf, mergeRanges, permittedIn } from '../ranges';
import { linkedAbort } from '../signals';
import { rolePermissions } from './roles';
import { userRoles } from './users';

/** The most roles of a user that are fetched, and how many are fetched at a time. */
const MAX_ROLES = 1000;
const ROLES_AT_ONCE = 20;
/** The most permissions that are read from all roles; merging that many takes about 10 ms. */
const MAX_PERMISSIONS = 10_000;
/** Parts of a range that a refusal names, at most; etcd takes 128 operations in one transaction. */
const MAX_PARTS = 100;

/**
 * What the roles of a user grant, except for the role root, which lists nothing. Asks for the user and each of their
 * roles; every user may ask for their own. TOO_MANY_GRANTS when they have too many roles, or these too many permissions or
 * too large ones. The ranges are those within the connection's namespace, without its prefix.
 */
export async function grantsOf(
  client: EtcdClient,
  user: string,
  signal?: AbortSignal,
): Promise<Grants & { readonly roles: number }> {
  const roles = await userRoles(client, user, signal && { signal });
  const count = roles.length;
  const tooMany = (of: 'roles' | 'permissions' | 'size', found: number, limit: number) =>
    new Failure('TOO_MANY_GRANTS', { user, of, count: found, limit });
  if (count > MAX_ROLES) throw tooMany('roles', count, MAX_ROLES);
  let [permissions, kib] = [0, 0];
  const read: KeyRange[] = [];
  const write: KeyRange[] = [];
  // The first answer that is over a limit ends the other calls, whose answers could be as large.
  const asking = linkedAbort(signal);
  setMaxListeners(0, asking.signal);
  async function add(role: string): Promise<void> {
    const granted = await rolePermissions(client, role, { signal: asking.signal });
    permissions += granted.length;
    if (permissions > MAX_PERMISSIONS) throw tooMany('permissions', permissions, MAX_PERMISSIONS);
    kib += kibOf(granted);
    if (kib > MAX_GRANTS_KIB) throw tooMany('size', kib, MAX_GRANTS_KIB);
    for (const { access, key, rangeEnd } of granted) {
      // A Buffer's own `slice` would not copy.
      const range = { key: new Uint8Array(key), rangeEnd: new Uint8Array(rangeEnd) };
      if (access !== 'write') read.push(range);
      if (access !== 'read') write.push(range);
    }
  }
  try {
    for (let from = 0; from < count; from += ROLES_AT_ONCE) {
      await Promise.all(roles.slice(from, from + ROLES_AT_ONCE).map(add));
      signal?.throwIfAborted();
    }
  } finally {
    asking.abort();
    void asking.dispose();
  }
  const visible = (ranges: readonly KeyRange[]) => rangesOutOf(client.namespace, mergeRanges(ranges));
  return { read: visible(read), write: visible(write), roles: count };
}

/**
 * Runs a call on a range, and adds the permitted parts of the range to a PERMISSION_DENIED, at the cost of `grantsOf`.
 * Leaves the failure unchanged when the parts are unknown, cover the whole range, are more than a hundred, or are
 * large.
 */
export async function namingPermitted<T>(
  client: EtcdClient,
  range: KeyRange,
  run: () => Promise<T>,
): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw await withPermitted(client, range, error);
  }
}

/** The error, or a PERMISSION_DENIED with what is permitted: see `namingPermitted`. Never rejects. */
export async function withPermitted<E>(
  client: EtcdClient,
  range: KeyRange,
  error: E,
): Promise<E | Failure<'PERMISSION_DENIED'>> {
  if (!isRefusal(error)) return error;
  const user = error.data.user ?? client.certificateUser;
  if (user === null) return error;
  try {
    const permitted = permittedIn(range, await grantsOf(client, user));
    const [first] = permitted;
    // With full access to the range, the refusal is about other keys, such as those of the lease.
    const isAll = first?.access === 'readwrite' && isSameRange(first, range);
    if (isAll || permitted.length > MAX_PARTS || kibOf(permitted) > MAX_REPORTED_RANGES_KIB) return error;
    return new Failure('PERMISSION_DENIED', { ...error.data, permitted }, { cause: error });
  } catch {
    return error;
  }
}

export function isRefusal(error: unknown): error is Failure<'PERMISSION_DENIED'> {
  return error instanceof Failure && error.code === 'PERMISSION_DENIED';
}
