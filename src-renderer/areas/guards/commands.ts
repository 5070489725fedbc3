import { UNLOCK_MINUTES } from '@shared/contract/guards';
import { registerCommands } from '../../actions/commands';
import { useConnection } from '../../connection/current';
import { useLocks } from '../../connection/locks';
import { t } from '../../i18n/text';

/** Adds "Unlock" and "Lock now" to the palette. */
export function registerLockCommands(): void {
  const connection = useConnection();
  const locks = useLocks();
  registerCommands(() => {
    const { remote } = connection;
    if (!remote) return [];
    const group = t('connections.command.group');
    return [
      {
        id: 'guards.unlock',
        group,
        title: t('guards.unlock', { minutes: UNLOCK_MINUTES }),
        enabled: () => locks.isLocked(remote),
        run: () => locks.unlock(remote),
      },
      {
        id: 'guards.lock',
        group,
        title: t('guards.lock'),
        enabled: () => locks.unlockedUntil(remote) !== null,
        run: () => locks.lock(remote),
      },
    ];
  });
}
