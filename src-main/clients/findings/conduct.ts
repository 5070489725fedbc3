import type {
  ClientProcess,
  SeenCall,
  SeenConnection,
  SeenLease,
  SeenWatch,
} from '../../local/relay/traffic';
import { type LeaseNews, Leases } from './leases';
import { OneMember } from './one-member';
import { type Outage, Outages } from './outages';
import { Polling } from './polling';
import { Verdicts } from './verdicts';
import { READING_METHODS, Watches } from './watches';

/** The part of a report that is about one process. */
export interface OwnTraffic {
  readonly connections: SeenConnection[];
  readonly watches: SeenWatch[];
  readonly leases: SeenLease[];
  readonly calls: SeenCall[];
}

/** What holds for all processes at a report. */
export interface Moment extends LeaseNews {
  readonly now: number;
  readonly isFirst: boolean;
  readonly hasSkipped: boolean;
  readonly hasLeader: boolean;
  /** The names of the nodes, by their client ports. */
  readonly members: ReadonlyMap<number, string>;
  readonly downPorts: ReadonlySet<number>;
  readonly faulted: ReadonlySet<number>;
  readonly memberOf: (connection: string) => string;
  readonly isRunning: (pid: number) => boolean;
}

/** What one process has done, and what follows from it. */
export class Conduct {
  readonly watches = new Watches();
  readonly leases: Leases;
  readonly verdicts: Verdicts;
  /** When it was found to have ended. */
  endedAt: number | null = null;
  readonly pid: number;
  readonly #outages: Outages;
  readonly #oneMember = new OneMember();
  readonly #polling = new Polling();
  readonly #open = new Set<string>();

  constructor(id: string, process: ClientProcess, earlier: readonly Outage[]) {
    this.pid = process.pid;
    this.#outages = new Outages(earlier);
    this.leases = new Leases(this.#outages);
    this.verdicts = new Verdicts(id, process);
  }

  /** Whether it has a finding, or a watch or lease that `recovery` counts. */
  hasRecord(now: number): boolean {
    const { kept, lost } = this.leases.counts(now);
    return this.verdicts.findings.length + this.watches.counts.lost + kept + lost > 0;
  }

  see({ connections, watches, leases, calls }: OwnTraffic, moment: Moment): void {
    const { now, isFirst } = moment;
    for (const connection of connections) {
      const isNew = !isFirst && !this.#open.has(connection.id);
      this.#oneMember.see(connection, isNew && moment.hasLeader && moment.downPorts.has(connection.port));
      if (connection.end) this.#open.delete(connection.id);
      else this.#open.add(connection.id);
    }
    this.watches.see(watches, moment.memberOf);
    this.watches.seeReads(calls);
    if (moment.hasSkipped) this.watches.excuseUntil(now);
    for (const { calls: counted, end } of isFirst ? connections : [])
      if (READING_METHODS.some((method) => counted[method])) this.watches.excuseUntil(end?.at ?? now);
    for (const lease of leases.toSorted((some, other) => some.lastRenewedAt - other.lastRenewedAt))
      this.leases.see(lease);
    this.leases.update(new Map(connections.map(({ id, end }) => [id, end])), moment);
    this.#polling.see(calls);
  }

  judge({ now, hasLeader, faulted, members, isRunning }: Moment): void {
    const isConnected = this.#open.size > 0;
    this.#outages.note(now, this.endedAt === null && (!hasLeader || faulted.has(this.pid)));
    this.watches.forgetMended();
    const ofWatches = this.watches.broken.map((broken) => broken.suspicion(now, this.#outages));
    if (this.endedAt !== null) {
      // What it missed while it ran is still looked up. For all else, a process that has ended owes nothing.
      const gaps = ofWatches.filter(({ evidence }) => evidence.kind === 'missed-revisions');
      this.verdicts.judge(now, gaps, 'missed-revisions');
      return;
    }
    this.verdicts.judge(now, [
      ...ofWatches,
      ...this.leases.suspicions(now),
      ...this.#oneMember.suspicions(isConnected ? now : null, members),
      ...this.#polling.suspicions(now, () => this.watches.ranges()),
    ]);
    if (!isConnected && !isRunning(this.pid)) this.endedAt = now;
  }
}
