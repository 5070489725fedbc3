import { bytesEqual, prefixEnd } from '@shared/bytes';
import type { Permission } from '@shared/contract/access';
import type { KeyRange } from '@shared/contract/keys';
import { endOf } from '@shared/key-ranges';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';

/* The etcdctl commands of permissions. */

export function grantPermissionCommand(role: string, permission: Permission): EtcdctlCommand {
  const { flags, keys } = rangeWords(permission);
  return { words: ['role', 'grant-permission'], flags, args: [role, permission.access, ...keys] };
}

export function revokePermissionCommand(role: string, range: KeyRange): EtcdctlCommand {
  const { flags, keys } = rangeWords(range);
  return { words: ['role', 'revoke-permission'], flags, args: [role, ...keys] };
}

function rangeWords(range: KeyRange): { flags: string[]; keys: (Uint8Array | string)[] } {
  const { key, rangeEnd } = range;
  if (rangeEnd.length === 0) return { flags: [], keys: [key] };
  // etcdctl sends an empty key as the first key there can be.
  if (endOf(range) === null) return { flags: ['--from-key'], keys: [bytesEqual(key, rangeEnd) ? '' : key] };
  if (bytesEqual(rangeEnd, prefixEnd(key))) return { flags: ['--prefix'], keys: [key] };
  return { flags: [], keys: [key, rangeEnd] };
}
