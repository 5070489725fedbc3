import type { Headline } from '@shared/contract/health';
import type {
  SeenCall,
  SeenConnection,
  SeenLease,
  SeenWatch,
  TrafficReport,
} from '../../local/relay/traffic/report';
import { isWithin } from '../../etcd/ranges';
import { type Circumstances, Findings } from './findings';
import type { Change } from './history';
import { isoAt } from './suspicion';

export const base64 = (text: string) => Buffer.from(text).toString('base64');
export const PREFIX = { key: base64('/app/'), rangeEnd: base64('/app0') };
const STEP_MS = 250;

/** A cluster of n1 to n3 on ports 1 to 3, and a client with pid 1, whose time a test moves. Each act is one report. */
export class Scene {
  now = 0;
  /** Whether the next report is a first one. */
  isFirst = true;
  hasLeader = true;
  electedAt: number | null = null;
  size = 3;
  readonly down = new Set<string>();
  readonly faulted = new Set<number>();
  readonly ended = new Set<number>();
  /** etcd's history. */
  changes: Change[] = [];
  isCompacted = false;
  readonly findings = new Findings({
    isRunning: (pid) => !this.ended.has(pid),
    history: (gaps) =>
      Promise.resolve(
        gaps.map(({ range, after, upTo }) => ({
          changes: this.changes.filter(
            ({ key, revision }) =>
              revision > after && revision <= upTo && isWithin(key, range.key, range.rangeEnd),
          ),
          isPartial: this.isCompacted,
        })),
      ),
  });

  /** The evidence of the findings of that kind that hold. */
  standing(kind: string) {
    const found = this.findings.list.filter(
      ({ evidence, resolvedAt }) => evidence.kind === kind && !resolvedAt,
    );
    return found.map(({ evidence }) => evidence);
  }

  report(parts: Partial<TrafficReport> = {}): void {
    this.now += STEP_MS;
    const report = {
      at: this.now,
      connections: [],
      watches: [],
      leases: [],
      calls: [],
      skipped: 0,
      ...parts,
    };
    this.findings.take(report, this.#circumstances());
    this.isFirst = false;
  }

  /** Lets time pass, with a report of `parts` at each step. */
  async pass(seconds: number, parts: () => Partial<TrafficReport> = () => ({})): Promise<void> {
    for (const until = this.now + seconds * 1000; this.now < until;) {
      this.report(parts());
      await new Promise(setImmediate);
    }
  }

  connection(id: string, port: number, more: Partial<SeenConnection> = {}): SeenConnection {
    const process = { pid: 1, name: 'node app.js' };
    const fixed = { protocol: 'grpc', userAgent: null, bytesSent: 0, bytesReceived: 0, calls: {} } as const;
    return { id, port, process, openedAt: this.now, end: null, ...fixed, ...more };
  }

  watch(id: string, connection: string, more: Partial<SeenWatch> = {}): SeenWatch {
    const revisions = { startRevision: '0', createdRevision: '40', lastRevision: null };
    return {
      id,
      connection,
      ...PREFIX,
      ...revisions,
      filters: [],
      requestedAt: this.now,
      end: null,
      ...more,
    };
  }

  /** As renewed now, and every second before. */
  lease(connection: string, more: Partial<SeenLease> = {}): SeenLease {
    const times = { firstRenewedAt: this.now - 2000, lastRenewedAt: this.now, revokedAt: null };
    return { id: connection, connection, lease: 'abc', ttl: 5, renewals: 3, ...times, ...more };
  }

  call(connection: string, method: string, more: Partial<SeenCall> = {}): SeenCall {
    const fixed = { lease: null, durationMs: 1, status: 0, message: null, revision: '45', reads: [] };
    return { connection, method, ...PREFIX, startedAt: this.now, ...fixed, ...more };
  }

  #headline(): Headline {
    if (this.electedAt === null) return { kind: 'waiting' };
    const plain = { lost: null, forcedBy: null, isHandover: false, lackedQuorum: false, isSettled: false };
    return { kind: 'elected', leader: 'n3', term: '2', at: isoAt(this.electedAt), afterMs: 1000, ...plain };
  }

  #circumstances(): Circumstances {
    const nodes = [1, 2, 3].slice(0, this.size).map((port) => ({ name: `n${port}`, port }));
    const leader = { memberId: '3', name: 'n3', term: '2' };
    const members = nodes.map(({ name }) => ({ name, isUp: !this.down.has(name) }));
    const health = this.hasLeader ? { leader, vacancy: null } : ({ leader: null, vacancy: 'none' } as const);
    return {
      nodes,
      isFirst: this.isFirst,
      faulted: this.faulted,
      health: { ...health, headline: this.#headline(), members },
    };
  }
}

export function change(key: string, revision: number, type: Change['type'] = 'put'): Change {
  return { key: Buffer.from(key), revision: BigInt(revision), type };
}
