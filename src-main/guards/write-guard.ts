import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { ResolvedWrite, WriteHandle, WriteIntent } from '@shared/contract/base/writes';
import { Failure } from '../base/failure';
import { toDisposable } from '../base/lifecycle';
import type { Connections } from '../connections/connections';
import type { RemoteConnections } from '../connections/remotes';
import type { Area } from '../rpc/area';
import type { Admission, WriteCall } from '../rpc/implementer';
import { keyDiffs } from './key-diffs';
import type { Locks } from './locks';

interface Needs {
  readonly connections: Pick<Connections, 'client'>;
  readonly remotes: Pick<RemoteConnections, 'recordOf'>;
  readonly locks: Pick<Locks, 'accessOf' | 'isUnlocked'>;
  /** The areas that are open so far. */
  readonly areas: readonly Area<unknown>[];
}

/** Decides about every call that writes, by its connection's access. */
export class WriteGuard {
  /** The admitted calls that have not ended. */
  readonly #running = new Set<{ readonly id: string }>();

  constructor(private readonly needs: Needs) {}

  /** Fails with READ_ONLY, and as the call itself would when its plan, change or list is gone. */
  async admit(intent: WriteIntent, { isConfirmed, signal }: WriteCall): Promise<Admission> {
    const { connections, remotes, locks } = this.needs;
    const { action, to } = intent;
    const write = isHandle(to) ? await this.#resolve(to) : { ...intent, connection: to };
    const { connection } = write;
    if (connection.kind === 'local') return { kind: 'admitted' };
    const access = locks.accessOf(connection);
    if (access === 'read-only' || connection.at !== undefined) throw new Failure('READ_ONLY', { action });
    if (access === 'read-write' || isConfirmed) {
      const call = { id: connection.id };
      this.#running.add(call);
      return { kind: 'admitted', permit: toDisposable(() => void this.#running.delete(call)) };
    }
    const question = {
      connection: presentOf(connection),
      name: remotes.recordOf(connection.id)?.name ?? '',
      action,
      subject: write.subject ?? null,
      keys: write.keys ? await keyDiffs(connections.client(connection), write.keys, signal) : [],
      count: write.count === undefined ? (write.keys?.length ?? null) : write.count,
    };
    return { kind: 'ask', question };
  }

  /** Whether the client of a read-only connection may write now: while it is unlocked, and until the work that began then has ended. */
  mayWrite(id: string): boolean {
    const { locks, areas } = this.needs;
    return (
      locks.isUnlocked(id) ||
      [...this.#running].some((call) => call.id === id) ||
      areas.some((area) => area.isWriting?.({ kind: 'remote', id }))
    );
  }

  async #resolve({ kind, id }: WriteHandle): Promise<ResolvedWrite> {
    const [resolve] = this.needs.areas.flatMap((area) => area.handles?.[kind] ?? []);
    if (!resolve) throw new Error(`No area knows the connection of a ${kind}.`);
    return resolve(id);
  }
}

function isHandle(to: ConnectionRef | WriteHandle): to is WriteHandle {
  return to.kind !== 'local' && to.kind !== 'remote';
}
