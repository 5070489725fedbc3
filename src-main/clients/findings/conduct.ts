import type {
  ClientProcess,
  SeenCall,
  SeenConnection,
  SeenLease,
  SeenWatch,
} from '../../local/relay/traffic/report';
import { type LeaseNews, Leases } from './leases';
import { type Members, OneMember } from './one-member';
import { type Outage, Outages } from './outages';
import { Polling } from './polling';
import type { Suspicion } from './suspicion';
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
export interface Moment extends LeaseNews, Members {
  readonly now: number;
  /** The time of the report before; 0 without one. */
  readonly before: number;
  readonly isFirst: boolean;
  /** An outage that no report has shown. */
  readonly unseen: Outage | null;
  readonly hasSkipped: boolean;
  readonly hasLeader: boolean;
  readonly faulted: ReadonlySet<number>;
  readonly memberOf: (connection: string) => string;
  readonly isRunning: (pid: number) => boolean;
}

/** What one process has done, and what follows from it. */
export class Conduct {
  readonly watches = new Watches();
  readonly #outages = new Outages();
  readonly leases = new Leases(this.#outages);
  readonly verdicts: Verdicts;
  /** When it was found to have ended. */
  endedAt: number | null = null;
  readonly pid: number;
  readonly #oneMember = new OneMember(this.#outages);
  readonly #polling = new Polling();
  readonly #open = new Set<string>();

  constructor(id: string, process: ClientProcess) {
    this.pid = process.pid;
    this.verdicts = new Verdicts(id, process);
  }

  /** Whether it has a finding, or a watch or lease that `recovery` counts. */
  hasRecord(now: number): boolean {
    const { kept, lost } = this.leases.counts(now);
    return this.verdicts.findings.length + this.watches.counts.lost + kept + lost > 0;
  }

  see({ connections, watches, leases, calls }: OwnTraffic, moment: Moment): void {
    const { now, before, isFirst, unseen } = moment;
    if (isFirst) this.leases.forgetUntold(moment, before);
    if (unseen) this.#outages.add(unseen);
    for (const { id, end } of connections) {
      if (end) this.#open.delete(id);
      else this.#open.add(id);
    }
    // A first report repeats what had ended before it.
    const since = isFirst ? before : -Infinity;
    const ofWatches = watches.filter(({ end }) => end === null || end.by === 'client' || end.at > since);
    const ofLeases = leases.filter(({ lastRenewedAt }) => lastRenewedAt > since);

    this.#oneMember.see(
      connections,
      now,
      ofWatches.some(({ end }) => end?.by === 'lost'),
    );
    this.watches.see(ofWatches, moment.memberOf);
    this.watches.seeReads(calls);
    if (moment.hasSkipped) this.watches.excuseUntil(now);
    for (const { calls: counted, end } of isFirst ? connections : [])
      if (READING_METHODS.some((method) => counted[method])) this.watches.excuseUntil(end?.at ?? now);
    for (const lease of ofLeases.sort((some, other) => some.lastRenewedAt - other.lastRenewedAt))
      this.leases.see(lease);
    this.leases.update(new Map(connections.map(({ id, end }) => [id, end])), moment);
    this.#polling.see(calls);
  }

  judge(moment: Moment): void {
    const { now, hasLeader, faulted, isRunning } = moment;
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
    const all = [
      ...ofWatches,
      ...this.leases.suspicions(now),
      ...this.#oneMember.suspicions(now, isConnected, moment),
      ...this.#polling.suspicions(now, () => this.watches.ranges()),
    ];
    if (!isConnected && !isRunning(this.pid)) this.endedAt = now;
    // It may have ended long ago, so its last report can resolve a finding, but not raise one.
    this.verdicts.judge(now, this.endedAt === null ? all : all.map(withoutVerdict));
  }
}

function withoutVerdict(suspicion: Suspicion): Suspicion {
  return suspicion.evidence.kind === 'missed-revisions' ? suspicion : { ...suspicion, state: 'dormant' };
}
