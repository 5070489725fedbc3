import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionsState } from '@shared/contract/connections';
import type { ClustersState } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import type { EngineClient } from '../../src-main/control/client';

/** Opens the stream of a live state. */
type Open<T> = (options: { signal: AbortSignal }) => Promise<AsyncIterable<T>>;

/** The first value of a live state for which `isDone` holds, or the latest one after `limitMs`. */
export async function until<T>(
  open: Open<T>,
  isDone: (value: T) => boolean,
  signal: AbortSignal,
  limitMs?: number,
): Promise<T> {
  const done = new AbortController();
  let latest: { value: T } | undefined;
  let timer: NodeJS.Timeout | undefined;
  try {
    for await (const value of await open({ signal: AbortSignal.any([signal, done.signal]) })) {
      if (isDone(value)) return value;
      latest = { value };
      if (limitMs !== undefined) timer ??= setTimeout(() => done.abort(), limitMs);
    }
  } catch (error) {
    if (!done.signal.aborted) throw error;
  } finally {
    clearTimeout(timer);
  }
  signal.throwIfAborted();
  if (!latest || !done.signal.aborted) throw new Error('A live state ended early.');
  return latest.value;
}

/** The present value of a live state. */
export function current<T>(open: Open<T>, signal: AbortSignal): Promise<T> {
  return until(open, () => true, signal);
}

export function clustersOf(engine: EngineClient): Open<ClustersState> {
  return (options) => engine.local.watch({}, options);
}

export function connectionsOf(engine: EngineClient): Open<ConnectionsState> {
  return (options) => engine.connections.watch({}, options);
}

export function membersOf(engine: EngineClient, connection: ConnectionRef): Open<MembersReport> {
  return (options) => engine.members.watch({ connection }, options);
}
