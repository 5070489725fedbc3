import type { Leader } from '@shared/contract/health';
import type { LogRow } from '@shared/contract/logs';
import { clockRollback } from '../../base/scheduling/clock-rollback';
import { raftEvent } from '../../raft/raft-event';

/** Who leads according to the nodes' logs, which tell it before any status does. Lines of different nodes may arrive in any order. */
export class LoggedLeader {
  /** Milliseconds since 1970, as if the clock had never been set back. */
  #since = 0;
  #latest: Omit<Leader, 'name'> | null = null;
  readonly #names = new Map<string, string>();
  /** By node. A node is missing here when its log, as far as it was read, does not say. */
  readonly #knowsLeader = new Map<string, boolean>();

  /** When the cluster started. It moves back when the clock is set back, as the times of new lines do. */
  get since(): Date {
    return new Date(this.#since - clockRollback.look() / 1000);
  }

  /** The cluster starts at `since`; anything logged before is ignored. */
  begin(since: Date): void {
    this.#since = since.getTime() + clockRollback.look() / 1000;
    this.#latest = null;
    this.#knowsLeader.clear();
  }

  /** A node has a new process, which has not said yet that it takes part. */
  nodeStarts(node: string): void {
    this.#knowsLeader.delete(node);
  }

  /** Whether that node's log says that it knows no leader. */
  lacksLeader(node: string): boolean {
    return this.#knowsLeader.get(node) === false;
  }

  /** Takes a line of a node's log. Returns whether it reports an election or a lost leader. */
  take({ node, message, at }: LogRow): boolean {
    const event = raftEvent(message);
    if (!event || at === null || Date.parse(at) < this.since.getTime()) return false;
    this.#names.set(event.own, node);
    if (event.kind === 'follows' || (event.kind === 'became' && event.role === 'leader')) {
      this.#knowsLeader.set(node, true);
      if (BigInt(event.term) > BigInt(this.#latest?.term ?? -1))
        this.#latest = { memberId: event.kind === 'follows' ? event.peer : event.own, term: event.term };
      return true;
    }
    // A node that has just started knows no leader until it says so.
    if (event.kind === 'lost' || (event.kind === 'became' && !this.#knowsLeader.has(node)))
      this.#knowsLeader.set(node, false);
    return event.kind === 'lost' || event.kind === 'forced';
  }

  /** null while the leader's own log says that it knows none. */
  leader(): Leader | null {
    const name = this.#latest && this.#names.get(this.#latest.memberId);
    return this.#latest && name && !this.lacksLeader(name) ? { ...this.#latest, name } : null;
  }
}
