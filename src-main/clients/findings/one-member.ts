import type { SeenConnection } from '../../local/relay/traffic';
import { isoAt, type Suspicion } from './suspicion';

/** A command that does one thing and ends needs only one member. */
const MIN_CONNECTED_MS = 10_000;
/** A client that knows several members may try the lost one again before it moves on. */
const MIN_RETRIES = 3;

/** Whether all connections of a process go to one member. */
export class OneMember {
  readonly #ports = new Set<number>();
  #since = Infinity;
  #until = 0;
  #retries = 0;

  /** `isRetry`: the connection is new, and its member is down. */
  see({ port, openedAt, end }: SeenConnection, isRetry: boolean): void {
    this.#ports.add(port);
    this.#since = Math.min(this.#since, openedAt);
    this.#until = Math.max(this.#until, end?.at ?? openedAt);
    if (isRetry) this.#retries++;
  }

  /** `connectedAt` is the present time while it has a connection. `members` has the names of the nodes by their ports. */
  suspicions(connectedAt: number | null, members: ReadonlyMap<number, string>): Suspicion[] {
    const [port = 0] = this.#ports;
    const member = members.get(port);
    if (this.#ports.size > 1 || members.size < 2 || member === undefined) return [];
    const retries = this.#retries < MIN_RETRIES ? 0 : this.#retries;
    const isDue = retries > 0 || (connectedAt ?? this.#until) - this.#since >= MIN_CONNECTED_MS;
    const evidence = { member, members: members.size, since: isoAt(this.#since), retries };
    return isDue ? [{ id: member, state: 'due', evidence: { kind: 'one-member', ...evidence } }] : [];
  }
}
