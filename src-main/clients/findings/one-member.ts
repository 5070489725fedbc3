import type { SeenConnection } from '../../local/relay/traffic/report';
import type { Outages } from './outages';
import { isoAt, type Suspicion } from './suspicion';

/** A command that does one thing and ends needs only one member. */
const MIN_CONNECTED_MS = 10_000;
/** A process is busy if this many reports show its traffic within that time. An idle one has no reason to reconnect. */
const BUSY = { reports: 3, withinMs: 5000 };

export interface Members {
  /** The names of the nodes, by their client ports. */
  readonly members: ReadonlyMap<number, string>;
  readonly downPorts: ReadonlySet<number>;
}

/** Whether all connections of a process go to one member. */
export class OneMember {
  readonly #outages: Outages;
  readonly #ports = new Set<number>();
  #since = Infinity;
  #until = 0;
  #busyAt: number[] = [];
  /** When the member closed a connection that was in use. */
  #lostAt: number | null = null;
  #strandedAt: number | null = null;
  /** When the member first closed a connection or went down, however briefly. */
  #firstLostAt: number | null = null;

  constructor(outages: Outages) {
    this.#outages = outages;
  }

  /** Takes its connections in one report. */
  see(connections: readonly SeenConnection[], now: number, hasLostWatch: boolean): void {
    this.#busyAt = this.#busyAt.filter((at) => now - at <= BUSY.withinMs);
    for (const { port, openedAt, end } of connections) {
      this.#ports.add(port);
      this.#since = Math.min(this.#since, openedAt);
      this.#until = Math.max(this.#until, end?.at ?? openedAt);
      if (end?.by === 'node') this.#firstLostAt ??= end.at;
      if (end?.by === 'node' && (hasLostWatch || this.#busyAt.length >= BUSY.reports)) this.#lostAt = end.at;
    }
    if (connections.every(({ end }) => end !== null)) return;
    this.#busyAt.push(now);
    this.#lostAt = null;
  }

  suspicions(now: number, isConnected: boolean, { members, downPorts }: Members): Suspicion[] {
    const [port = 0] = this.#ports;
    const member = members.get(port);
    if (this.#ports.size > 1 || members.size < 2 || member === undefined) return [];
    if (!isConnected && downPorts.has(port)) this.#firstLostAt ??= now;
    if (this.#lostAt !== null && downPorts.has(port) && now >= this.#outages.deadlineAfter(this.#lostAt))
      this.#strandedAt = this.#lostAt;
    const strandedAt = this.#strandedAt === null ? null : isoAt(this.#strandedAt);
    if (strandedAt === null && (isConnected ? now : this.#until) - this.#since < MIN_CONNECTED_MS) return [];
    const lostAt = this.#firstLostAt === null ? null : isoAt(this.#firstLostAt);
    const evidence = { member, members: members.size, since: isoAt(this.#since), lostAt, strandedAt };
    return [{ id: member, state: 'due', evidence: { kind: 'one-member', ...evidence } }];
  }
}
