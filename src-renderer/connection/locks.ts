import type { ConnectionAccess, RemoteConnection } from '@shared/contract/connections';
import { unlockedAccess } from '@shared/contract/guards';
import { defineStore } from 'pinia';
import { engine } from '../rpc/engine';
import { useLiveOf } from '../rpc/live';
import { announceFailure } from '../words/announce';
import { useRemotes } from './remotes';

const hasLock = ({ access }: RemoteConnection) => access !== 'read-write';
const inputOf = ({ id }: RemoteConnection) => ({ connection: { kind: 'remote', id } as const });

/** The locks of the remote connections, which all windows share. */
export const useLocks = defineStore('connection.locks', () => {
  const remotes = useRemotes();
  const { state } = useLiveOf(
    () => remotes.connections.some(hasLock) || null,
    (_, signal) => engine.guards.watch({}, { signal }),
  );
  const unlockedUntil = (remote: RemoteConnection): number | null =>
    (hasLock(remote) ? state.value?.unlocked.find(({ id }) => id === remote.id)?.until : null) ?? null;

  return {
    /** When its unlock ends, by the engine's clock; null unless it is unlocked. */
    unlockedUntil,
    isLocked: (remote: RemoteConnection) => hasLock(remote) && unlockedUntil(remote) === null,
    /** What the connection acts as now. */
    accessOf: (remote: RemoteConnection): ConnectionAccess =>
      unlockedUntil(remote) === null ? remote.access : unlockedAccess(remote.access),
    unlock: (remote: RemoteConnection) => void engine.guards.unlock(inputOf(remote)).catch(announceFailure),
    lock: (remote: RemoteConnection) => void engine.guards.lock(inputOf(remote)).catch(announceFailure),
  };
});
