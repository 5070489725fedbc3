import { type Client, MAX_DETAILS } from '@shared/contract/clients';
import type { ClientProcess, SeenConnection, SeenLease, SeenWatch } from '../local/relay/traffic/report';
import { isoTime } from './seen-values';

/** Calls a second are the mean of this time. Milliseconds. */
const RATE_MS = 3000;

/** A connection, with the name of the node that it leads to. */
export type Connection = SeenConnection & { readonly member: string };

/** A watch or a lease, with the name of the node that serves it. */
type Served<T> = T & { readonly member: string };

/** A client is a process. A connection whose process is unknown is a client of its own. */
export function clientIdOf({ id, process }: SeenConnection): string {
  return process ? String(process.pid) : `connection-${id}`;
}

/** What is known of one client: all that it has open, the latest of what has ended, and its totals. */
export class ClientRecord {
  readonly id: string;
  readonly process: ClientProcess | null;
  readonly connections = new Map<string, Connection>();
  readonly watches = new Map<string, Served<SeenWatch>>();
  readonly leases = new Map<string, Served<SeenLease>>();
  /** Calls by method. */
  readonly methods = new Map<string, number>();
  #connectedAt: number;
  #lastEndAt = 0;
  #open = 0;
  #userAgent: string | null = null;
  readonly #totals = { calls: 0, bytesSent: 0, bytesReceived: 0 };
  #samples: { readonly at: number; readonly calls: number }[] = [];

  constructor(first: SeenConnection) {
    this.id = clientIdOf(first);
    this.process = first.process;
    this.#connectedAt = first.openedAt;
  }

  get connectedAt(): number {
    return this.#connectedAt;
  }

  /** null while a connection is open. */
  get endedAt(): number | null {
    return this.#open > 0 ? null : this.#lastEndAt;
  }

  /** Adds what has changed to the totals, so that they outlast the connection. */
  take(connection: Connection): void {
    const before = this.connections.get(connection.id);
    this.connections.set(connection.id, connection);
    for (const [method, calls] of Object.entries(connection.calls)) {
      const added = calls - (before?.calls[method] ?? 0);
      this.methods.set(method, (this.methods.get(method) ?? 0) + added);
      this.#totals.calls += added;
    }
    this.#totals.bytesSent += connection.bytesSent - (before?.bytesSent ?? 0);
    this.#totals.bytesReceived += connection.bytesReceived - (before?.bytesReceived ?? 0);
    this.#open += Number(connection.end === null) - Number(before?.end === null);
    this.#connectedAt = Math.min(this.#connectedAt, connection.openedAt);
    this.#lastEndAt = Math.max(this.#lastEndAt, connection.end?.at ?? 0);
    this.#userAgent = connection.userAgent ?? this.#userAgent;
  }

  /** Notes the count of calls at the time of a report. */
  sample(at: number): void {
    this.#samples = this.#samples.filter((sample) => at - sample.at <= RATE_MS);
    this.#samples.push({ at, calls: this.#totals.calls });
  }

  /** Forgets what has ended and is too old for the details. Returns the IDs of the connections among it. */
  trim(now: number): string[] {
    dropOldest(this.watches, ({ end }) => end?.at);
    dropOldest(this.leases, (lease) => (this.isRenewed(lease, now) ? undefined : lease.lastRenewedAt));
    return dropOldest(this.connections, ({ end }) => end?.at);
  }

  isRenewed({ ttl, revokedAt, lastRenewedAt, connection }: SeenLease, now: number): boolean {
    if (revokedAt !== null || this.endedAt !== null) return false;
    return ttl === null ? this.connections.get(connection)?.end === null : now - lastRenewedAt < ttl * 1000;
  }

  /** Each lease once, as the connection that renewed it last has it, with the renewals of all connections. */
  distinctLeases(): Served<SeenLease>[] {
    const byId = new Map<string, Served<SeenLease>>();
    for (const lease of this.leases.values()) {
      const other = byId.get(lease.lease);
      byId.set(lease.lease, other ? merged(lease, other) : lease);
    }
    return [...byId.values()];
  }

  summary(now: number): Omit<Client, 'fault'> {
    const { id, process, endedAt } = this;
    const shown = [...this.connections.values()].filter(({ end }) => endedAt !== null || end === null);
    return {
      id,
      process,
      userAgent: this.#userAgent,
      members: [...new Set(shown.map(({ member }) => member))].sort(),
      connections: this.#open,
      protocols: [...new Set(shown.map(({ protocol }) => protocol))].sort(),
      connectedAt: isoTime(this.#connectedAt),
      endedAt: endedAt === null ? null : isoTime(endedAt),
      ...this.#totals,
      callsPerSecond: this.#rate(),
      watches: [...this.watches.values()].filter(({ end }) => end === null).length,
      leases: this.distinctLeases().filter((lease) => this.isRenewed(lease, now)).length,
    };
  }

  #rate(): number {
    const [first, last] = [this.#samples[0], this.#samples.at(-1)];
    if (!first || !last || last.at <= first.at) return 0;
    return Math.round(((last.calls - first.calls) * 10_000) / (last.at - first.at)) / 10;
  }
}

function merged(one: Served<SeenLease>, other: Served<SeenLease>): Served<SeenLease> {
  const latest = other.lastRenewedAt > one.lastRenewedAt ? other : one;
  return { ...latest, renewals: one.renewals + other.renewals };
}

/** Keeps the `MAX_DETAILS` latest of the items that have ended, and returns the IDs of the others. */
function dropOldest<T>(items: Map<string, T>, endOf: (item: T) => number | undefined): string[] {
  if (items.size <= MAX_DETAILS) return [];
  const ended: { id: string; at: number }[] = [];
  for (const [id, item] of items) {
    const at = endOf(item);
    if (at !== undefined) ended.push({ id, at });
  }
  const dropped = ended.sort((one, other) => other.at - one.at).slice(MAX_DETAILS);
  for (const { id } of dropped) items.delete(id);
  return dropped.map(({ id }) => id);
}
