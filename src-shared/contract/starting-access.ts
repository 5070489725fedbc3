import type { ConnectionAccess } from './connections';
import type { RouteSettings } from './routes';
import { isLoopback } from '../loopback';

/** The access that a new connection starts with: it asks before each write unless it stays on this machine. */
export function startingAccess(endpoints: readonly string[], route: RouteSettings['kind']): ConnectionAccess {
  return route === 'direct' && endpoints.every(isOnThisMachine) ? 'read-write' : 'confirm';
}

function isOnThisMachine(endpoint: string): boolean {
  return endpoint.startsWith('unix') || isLoopback(endpoint.replace(/^https?:\/\/|:\d+$/g, ''));
}

/** The name itself, or with a number behind it if another connection has it. It fits the limit of 60 characters. */
export function freeName(name: string, taken: readonly string[]): string {
  const used = new Set(taken.map((each) => each.toLowerCase()));
  const cut = (length: number) =>
    name
      .slice(0, length)
      .replace(/\p{Surrogate}$/u, '')
      .trim();
  for (let n = 1; ; n++) {
    const free = n === 1 ? cut(60) : `${cut(55)} ${n}`;
    if (!used.has(free.toLowerCase())) return free;
  }
}
