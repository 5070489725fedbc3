import { isDeepStrictEqual } from 'node:util';
import type { Backup } from '@shared/contract/backups';

/**
 * The backups that a schedule may delete once `newest` is verified: its own, beyond the latest `keep`. `all` has the files that
 * are there, the oldest first. A backup that no quorum confirmed pushes out only others like it. Backups of another cluster
 * stay, because an address may lead elsewhere by mistake.
 */
export function surplusOf(all: readonly Backup[], newest: Backup, keep: number): Backup[] {
  const own = all.filter(
    ({ origin, connection, clusterId }) =>
      origin === 'schedule' &&
      clusterId === newest.clusterId &&
      isDeepStrictEqual(connection, newest.connection),
  );
  return own
    .filter(({ isCurrent }) => newest.isCurrent || !isCurrent)
    .slice(0, -keep)
    .filter(({ id }) => id !== newest.id);
}
