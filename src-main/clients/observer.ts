import { isDeepStrictEqual } from 'node:util';
import type { ClientDetails, ClientFault, ClientsState } from '@shared/contract/clients';
import type { Cluster } from '@shared/contract/local';
import type { MembersState } from '@shared/contract/members';
import { healthOf } from '@shared/health/health';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { type Live, LiveValue, waitAtMost } from '../base/live';
import { RefCounted } from '../base/ref-counted';
import type { ClientFault as RelayFault, SeenCall, TrafficReport } from '../local/relay/traffic/report';
import { CallLog, type LogEntry } from './call-log';
import { detailsOf } from './client-details';
import type { Findings } from './findings/findings';
import { Roster } from './roster';
import { isoTime } from './seen-values';

/** Calls are decoded for this long after the last user, so that a window's reload misses none. Milliseconds. */
const GRACE_MS = 5000;
/** Nobody waits longer for a relay's next report. Milliseconds. */
const REPORT_LIMIT_MS = 5000;

export interface ObservedCluster {
  readonly follow: (listener: (report: TrafficReport) => void) => Disposable;
  readonly faults: Live<readonly RelayFault[]>;
  readonly members: () => MembersState;
  /** Undefined once it is deleted. */
  readonly current: () => Cluster | undefined;
}

/** What the clients of one local cluster do. It learns of it only while somebody `follow`s. */
export class ClientObserver implements Disposable {
  readonly log = new CallLog();
  readonly findings: Findings;
  readonly #cluster: ObservedCluster;
  readonly #roster = new Roster((port) => this.#memberAt(port));
  readonly #following = new RefCounted(() => this.#startFollowing(), GRACE_MS);
  readonly #reports = new Listeners<[TrafficReport]>();
  readonly #state: LiveValue<ClientsState>;
  /** Whether the first report since it began to follow has come. */
  #isCurrent = false;

  /** Takes ownership of `findings`. */
  constructor(cluster: ObservedCluster, findings: Findings) {
    this.#cluster = cluster;
    this.findings = findings;
    this.#state = new LiveValue(this.#stateNow());
  }

  get state(): Live<ClientsState> {
    return this.#state;
  }

  follow(): Disposable {
    return this.#following.hold();
  }

  /** Calls `listener` with each report, after the state and the findings have taken it. */
  onReport(listener: (report: TrafficReport) => void): Disposable {
    return this.#reports.add(listener);
  }

  /** Resolves once the state is up to date and calls are decoded. */
  async ready(): Promise<void> {
    if (!this.#isCurrent) await this.#reportSince(0);
  }

  /** Resolves once all that the relay has seen until now is reported. */
  flush(): Promise<void> {
    return this.#reportSince(Date.now());
  }

  /** The process of a client; null when either is unknown. */
  pidOf(client: string): number | null {
    return this.#roster.find(client)?.process?.pid ?? null;
  }

  details(client: string): Live<ClientDetails | null> {
    const read = () => {
      const record = this.#roster.find(client);
      return record && detailsOf(record, this.#roster.at);
    };
    let value = read();
    return {
      get value() {
        return value;
      },
      onChange: (listener) =>
        this.onReport(() => {
          const before = value;
          value = read();
          if (!isDeepStrictEqual(value, before)) listener();
        }),
    };
  }

  setPaused(isPaused: boolean): void {
    if (isPaused) this.log.pause();
    else this.log.resume();
    this.#publish();
  }

  async dispose(): Promise<void> {
    await this.#following.dispose();
    this.findings.dispose();
  }

  #startFollowing(): Disposable {
    this.#isCurrent = false;
    return this.#cluster.follow((report) => {
      const isFirst = !this.#isCurrent;
      this.#isCurrent = true;
      if (isFirst && this.log.visibleEnd > this.log.first)
        this.log.add([{ kind: 'unobserved', since: isoTime(this.#roster.at), at: isoTime(report.at) }]);
      this.#take(isFirst ? this.#roster.changesIn(report) : report, isFirst);
    });
  }

  #take(report: TrafficReport, isFirst: boolean): void {
    const cluster = this.#cluster.current();
    if (!cluster) return;
    this.#roster.take(report);
    this.log.add(report.calls.flatMap((call) => this.#entryOf(call) ?? []));
    if (report.skipped > 0)
      this.log.add([{ kind: 'skipped', at: isoTime(report.at), calls: report.skipped }]);
    this.#roster.trim(this.#faults());
    this.findings.take(report, {
      isFirst,
      health: healthOf(this.#cluster.members(), { cluster }),
      nodes: cluster.nodes.map(({ name, clientPort }) => ({ name, port: clientPort })),
      faulted: new Set(this.#cluster.faults.value.map(({ pid }) => pid)),
    });
    this.#publish();
    this.#reports.emit(report);
  }

  #entryOf(seen: SeenCall): LogEntry | null {
    const origin = this.#roster.originOf(seen.connection);
    if (!origin) return null;
    const { client, connection } = origin;
    // No row shows the reads of a transaction, which can be many.
    const call = seen.reads.length > 0 ? { ...seen, reads: [] } : seen;
    return { kind: 'call', call, client: client.id, process: client.process, member: connection.member };
  }

  #memberAt(port: number): string {
    return this.#cluster.current()?.nodes.find(({ clientPort }) => clientPort === port)?.name ?? `:${port}`;
  }

  /** By a client's ID. */
  #faults(): ReadonlyMap<string, ClientFault> {
    return new Map(
      this.#cluster.faults.value.map(({ pid, trouble }) => [
        String(pid),
        trouble.kind === 'cut' ? trouble : { kind: 'slow', delayMs: trouble.delayMs },
      ]),
    );
  }

  #stateNow(): ClientsState {
    return { ...this.#roster.list(this.#faults()), findings: [...this.findings.list], log: this.log.state };
  }

  #publish(): void {
    const state = this.#stateNow();
    if (!isDeepStrictEqual(state, this.#state.value)) this.#state.value = state;
  }

  async #reportSince(since: number): Promise<void> {
    let listening: Disposable | undefined;
    const reported = new Promise<void>((resolve) => {
      listening = this.onReport(({ at }) => {
        if (at >= since) resolve();
      });
    });
    await waitAtMost(reported, REPORT_LIMIT_MS);
    await listening?.dispose();
  }
}
