import type { ClientFinding } from '@shared/contract/client-findings';
import type { Health, MemberHealth } from '@shared/contract/health';
import type { Disposable } from '../../base/lifecycle';
import type { SeenConnection, TrafficReport } from '../../local/relay/traffic/report';
import { Conduct, type Moment, type OwnTraffic } from './conduct';
import { GapLookups } from './gap-lookups';
import type { History } from './history';
import type { LeaseCounts } from './leases';
import type { Outage } from './outages';

/** How many processes that have ended keep their findings, and their share in `recovery`. */
const MAX_ENDED = 200;
/** Reports come four times a second. */
const MAX_REPORT_GAP_MS = 5000;

export interface FindingsOptions {
  readonly history: History;
  readonly isRunning: (pid: number) => boolean;
}

interface ClusterHealth extends Pick<Health, 'headline' | 'vacancy' | 'leader'> {
  readonly members: readonly Pick<MemberHealth, 'name' | 'isUp'>[];
}

/** The cluster at the time of a report. */
export interface Circumstances {
  readonly health: ClusterHealth;
  /** Whether the report is the first after a time in which nobody followed them. */
  readonly isFirst: boolean;
  /** With their client ports. */
  readonly nodes: readonly { readonly name: string; readonly port: number }[];
  /** The processes that the user has cut off or slowed down. */
  readonly faulted: ReadonlySet<number>;
}

/** How the watches and leases of all clients have come through failures. */
export interface Recovery {
  /** `resumed` counts those of the lost that another watch has replaced. */
  readonly watches: { readonly lost: number; readonly resumed: number };
  readonly leases: Readonly<LeaseCounts>;
  /** How many lost watches, gaps and leases await a verdict. */
  readonly undecided: number;
}

/** Judges the clients of one cluster by the relay's reports, which are also its clock. */
export class Findings implements Disposable {
  readonly #isRunning: (pid: number) => boolean;
  readonly #lookups: GapLookups;
  #conducts: Conduct[] = [];
  readonly #connections = new Map<string, { readonly conduct: Conduct; readonly port: number }>();
  #now = 0;

  constructor({ history, isRunning }: FindingsOptions) {
    this.#isRunning = isRunning;
    this.#lookups = new GapLookups(history);
  }

  /** As judged at the last report. */
  get list(): readonly ClientFinding[] {
    return this.#conducts.flatMap(({ verdicts }) => verdicts.findings);
  }

  /** Takes every report, also an empty one. */
  take(report: TrafficReport, circumstances: Circumstances): void {
    const moment = this.#momentOf(report, circumstances);
    for (const connection of report.connections) this.#admit(connection);
    const traffic = this.#byProcess(report);
    for (const conduct of this.#conducts) {
      conduct.see(traffic.get(conduct) ?? noTraffic(), moment);
      conduct.judge(moment);
    }
    if (moment.hasLeader) this.#lookups.ask(this.#conducts.flatMap(({ watches }) => watches.broken));
    this.#forget(report);
    this.#now = report.at;
  }

  recovery(): Recovery {
    const watches = { lost: 0, resumed: 0 };
    const leases = { kept: 0, lost: 0, pending: 0 };
    let undecided = 0;
    for (const conduct of this.#conducts) {
      const own = conduct.leases.counts(conduct.endedAt ?? this.#now);
      watches.lost += conduct.watches.counts.lost;
      watches.resumed += conduct.watches.counts.resumed;
      leases.kept += own.kept;
      leases.lost += own.lost;
      if (conduct.endedAt === null) leases.pending += own.pending;
      undecided += conduct.verdicts.undecided;
    }
    return { watches, leases, undecided };
  }

  dispose(): void {
    this.#lookups.dispose();
  }

  #momentOf(report: TrafficReport, { health, nodes, faulted, isFirst }: Circumstances): Moment {
    const members = new Map(nodes.map(({ name, port }) => [port, name]));
    const down = new Set(health.members.filter(({ isUp }) => !isUp).map(({ name }) => name));
    const renewedAt = new Map<string, number>();
    for (const { lease, lastRenewedAt } of report.leases)
      renewedAt.set(lease, Math.max(lastRenewedAt, renewedAt.get(lease) ?? 0));
    const unseen = isFirst ? lastOutage(report.at, health) : sleepBetween(this.#now, report.at);
    return {
      now: report.at,
      before: this.#now,
      isFirst,
      unseen: unseen && unseen.to > this.#now ? unseen : null,
      hasSkipped: report.skipped > 0,
      hasLeader: health.leader !== null && health.vacancy === null,
      members,
      downPorts: new Set(nodes.filter(({ name }) => down.has(name)).map(({ port }) => port)),
      faulted,
      renewedAt,
      revoked: new Set(report.leases.filter(({ revokedAt }) => revokedAt !== null).map(({ lease }) => lease)),
      memberOf: (connection) => {
        const port = this.#connections.get(connection)?.port ?? 0;
        return members.get(port) ?? `:${port}`;
      },
      isRunning: this.#isRunning,
    };
  }

  /** A connection whose process is unknown cannot be judged: its successor would not be recognised. */
  #admit({ id, port, process }: SeenConnection): void {
    if (process === null || this.#connections.has(id)) return;
    const known = this.#conducts.find(({ pid, endedAt }) => pid === process.pid && endedAt === null);
    const conduct = known ?? new Conduct(id, process);
    if (!known) this.#conducts.push(conduct);
    this.#connections.set(id, { conduct, port });
  }

  #byProcess(report: TrafficReport): Map<Conduct, OwnTraffic> {
    const all = new Map<Conduct, OwnTraffic>();
    const of = (connection: string) => {
      const conduct = this.#connections.get(connection)?.conduct;
      if (conduct && !all.has(conduct)) all.set(conduct, noTraffic());
      return conduct && all.get(conduct);
    };
    for (const each of report.connections) of(each.id)?.connections.push(each);
    for (const each of report.watches) of(each.connection)?.watches.push(each);
    for (const each of report.leases) of(each.connection)?.leases.push(each);
    for (const each of report.calls) of(each.connection)?.calls.push(each);
    return all;
  }

  #forget({ connections }: TrafficReport): void {
    for (const { id, end } of connections) if (end) this.#connections.delete(id);
    const telling = this.#conducts.filter((each) => each.endedAt !== null && each.hasRecord(each.endedAt));
    const kept = new Set(telling.slice(-MAX_ENDED));
    this.#conducts = this.#conducts.filter((each) => each.endedAt === null || kept.has(each));
  }
}

const noTraffic = (): OwnTraffic => ({ connections: [], watches: [], leases: [], calls: [] });

/** Unless an election tells, the cluster may have been down until now. */
function lastOutage(now: number, { headline }: ClusterHealth): Outage {
  if (headline.kind !== 'elected') return { from: now, to: now };
  const to = Date.parse(headline.at);
  return { from: to - (headline.afterMs ?? 0), to };
}

/** While the machine sleeps, so do the clients. Their time begins again when it wakes. */
function sleepBetween(before: number, now: number): Outage | null {
  return now - before > MAX_REPORT_GAP_MS ? { from: now, to: now } : null;
}
