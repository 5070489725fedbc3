import type { EtcdctlNote } from '@shared/contract/terminal';
import { toDisposable } from '../base/lifecycle';
import { derived, type Live } from '../base/live';
import type { ConnectionShell } from '../connections/remote-shell';
import type { LockLine } from './lock-script';
import { hasWrapper } from './programs';

export interface GuardedShell extends ConnectionShell {
  /** What its etcdctl goes by; absent where nothing can be locked. */
  readonly lock?: Live<LockLine>;
}

/** A socket that does not exist, which etcdctl names in its error. Without endpoints it would ask 127.0.0.1:2379. */
const NOBODY = 'unix:///connection-is-locked';

/**
 * Lets a shell follow its connection's lock. Without our etcdctl script nothing can refuse a write. So a shell that starts locked gets
 * no credentials, and no endpoints, which are all that a cluster without users asks for.
 */
export function guardedShell(
  shell: ConnectionShell,
  isLocked: Live<boolean>,
  platform = process.platform,
): GuardedShell {
  const { etcdctl, prompt, notes } = shell;
  if (hasWrapper(etcdctl, platform))
    return { ...shell, lock: derived(isLocked, (is) => (is ? 'locked' : 'open')) };
  if (isLocked.value) {
    const missing = notes.filter(({ kind }) => kind === 'missing');
    return { etcdctl, prompt, env: { ETCDCTL_ENDPOINTS: NOBODY }, notes: [{ kind: 'withheld' }, ...missing] };
  }
  const liveNotes: Live<readonly EtcdctlNote[]> = {
    get value() {
      return [...(isLocked.value ? [{ kind: 'unguarded' } as const] : []), ...(shell.liveNotes?.value ?? [])];
    },
    onChange(listener) {
      const both = [isLocked.onChange(listener), shell.liveNotes?.onChange(listener)];
      return toDisposable(() => both.forEach((each) => void each?.dispose()));
    },
  };
  return { ...shell, liveNotes };
}
