import type { EtcdInstall } from '@shared/contract/toolchain';
import { compareMinors, minorOf, updateOf } from '@shared/etcd/versions';
import { Failure } from '../../base/failure';

/** The etcds of this machine, and the path of the one that new clusters get. */
export interface Installed {
  readonly installs: readonly EtcdInstall[];
  readonly preferred: string | null;
}

/**
 * The path of the etcd for data that version `written` wrote: one of that minor version, or else of the next one. Among equals the
 * preferred one wins. When the data does not say its version, that is the preferred etcd. Throws CLONE_NEEDS_ETCD.
 */
export function etcdForClone({ installs, preferred }: Installed, written: string | null): string | null {
  const minor = minorOf(written ?? '');
  if (!minor) return preferred;
  const needed = `${minor.major}.${minor.minor}`;
  const fitting = installs.flatMap(({ path, version, problem, etcdctl, etcdutl }) => {
    if (version === null || problem !== null) return [];
    const tool = compareMinors(version, '3.6') < 0 ? etcdctl : etcdutl;
    if (updateOf(needed, version).kind !== 'free') return [];
    // One without its restore tool comes last, and the restore then names the missing file.
    const rank = (tool === null ? 4 : 0) + 2 * compareMinors(version, needed) + (path === preferred ? 0 : 1);
    return [{ path, rank }];
  });
  const [best] = fitting.toSorted((one, other) => one.rank - other.rank);
  if (!best) throw new Failure('CLONE_NEEDS_ETCD', { version: needed });
  return best.path;
}
