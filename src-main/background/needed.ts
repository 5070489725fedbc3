import type { Role } from '../control/protocol';

export interface Demand {
  readonly clients: readonly Role[];
  /** Whether the command that started the host has yet to connect. */
  readonly isAwaited: boolean;
  readonly hasRunningCluster: boolean;
}

/** Whether the background host must stay. A successor waits only for commands, and takes up the rest. */
export function isNeeded({ clients, isAwaited, hasRunningCluster }: Demand): boolean {
  if (clients.includes('command')) return true;
  if (clients.includes('successor')) return false;
  return clients.includes('follower') || isAwaited || hasRunningCluster;
}
