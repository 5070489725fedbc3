import type { SeenCall, SeenConnection, SeenLease, SeenWatch, TrafficReport } from './report';
import { now } from './clock';

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };
export type Connection = Mutable<SeenConnection>;
export type Watch = Mutable<SeenWatch>;
export type Lease = Mutable<SeenLease>;

/** How long what has ended is remembered. Milliseconds. */
const REMEMBERED_MS = 5 * 60_000;
/** The most ended connections, and the most ended watches, that are remembered. */
const MAX_ENDED = 10_000;
const MAX_LEASES = 50_000;
/** The most calls in one report. */
const MAX_CALLS = 10_000;

/** What one follower has not been told yet. */
export class News {
  readonly connections = new Set<SeenConnection>();
  readonly watches = new Set<SeenWatch>();
  readonly leases = new Set<SeenLease>();
  readonly calls: SeenCall[] = [];
  skipped = 0;

  get size(): number {
    return this.connections.size + this.watches.size + this.leases.size;
  }

  /** Empties it. The report's items go on changing, so send it at once. */
  take(): TrafficReport {
    const report = {
      at: now(),
      connections: [...this.connections],
      watches: [...this.watches],
      leases: [...this.leases],
      calls: this.calls.splice(0),
      skipped: this.skipped,
    };
    for (const items of [this.connections, this.watches, this.leases]) items.clear();
    this.skipped = 0;
    return report;
  }
}

/** All items that are open, and those that ended last. */
class Recent<T extends SeenConnection | SeenWatch> {
  readonly #open = new Set<T>();
  /** Oldest first. */
  #ended: T[] = [];

  get all(): T[] {
    return [...this.#ended, ...this.#open];
  }

  /** Call it only once after the item has ended. */
  note(item: T): void {
    if (!item.end) {
      this.#open.add(item);
      return;
    }
    this.#open.delete(item);
    if (this.#ended.push(item) > MAX_ENDED) this.#ended.shift();
  }

  forgetBefore(time: number): void {
    this.#ended = this.#ended.filter(({ end }) => end && end.at >= time);
  }
}

/** What a relay knows of its clients, and what each follower has still to be told. */
export class TrafficLog {
  readonly #connections = new Recent<SeenConnection>();
  readonly #watches = new Recent<SeenWatch>();
  /** By lease and then by connection. */
  readonly #leases = new Map<string, Map<string, Lease>>();
  #followers: readonly News[] = [];
  readonly #idPrefix = Math.random().toString(36).slice(2, 10);
  #ids = 0;

  get isFollowed(): boolean {
    return this.#followers.length > 0;
  }

  newId(): string {
    return `${this.#idPrefix}-${++this.#ids}`;
  }

  /** The news begin with all that is known. Watches and leases count only if their connection was noted. */
  follow(): News {
    const news = new News();
    for (const connection of this.#connections.all) news.connections.add(connection);
    const known = new Set(this.#connections.all.map(({ id }) => id));
    for (const watch of this.#watches.all) if (known.has(watch.connection)) news.watches.add(watch);
    for (const renewers of this.#leases.values())
      for (const lease of renewers.values()) if (known.has(lease.connection)) news.leases.add(lease);
    this.#followers = [...this.#followers, news];
    return news;
  }

  unfollow(news: News): void {
    this.#followers = this.#followers.filter((each) => each !== news);
  }

  connectionChanged(connection: SeenConnection): void {
    this.#connections.note(connection);
    for (const news of this.#followers) news.connections.add(connection);
  }

  watchChanged(watch: SeenWatch): void {
    this.#watches.note(watch);
    for (const news of this.#followers) news.watches.add(watch);
  }

  leaseChanged(lease: SeenLease): void {
    for (const news of this.#followers) news.leases.add(lease);
  }

  called(call: SeenCall): void {
    for (const news of this.#followers) {
      if (news.calls.length < MAX_CALLS) news.calls.push(call);
      else news.skipped++;
    }
  }

  renewed(connection: string, id: string, at: number): Lease {
    const renewers = this.#leases.get(id) ?? new Map<string, Lease>();
    const lease = renewers.get(connection) ?? {
      id: this.newId(),
      connection,
      lease: id,
      ttl: null,
      renewals: 0,
      firstRenewedAt: at,
      lastRenewedAt: at,
      revokedAt: null,
    };
    lease.renewals++;
    lease.lastRenewedAt = at;
    this.#leases.set(id, renewers.set(connection, lease));
    this.leaseChanged(lease);
    return lease;
  }

  revoked(id: string): void {
    for (const lease of this.#leases.get(id)?.values() ?? []) {
      lease.revokedAt ??= now();
      this.leaseChanged(lease);
    }
  }

  /** Forgets what ended long ago. Call it every few seconds. */
  forgetOld(): void {
    const time = now() - REMEMBERED_MS;
    this.#connections.forgetBefore(time);
    this.#watches.forgetBefore(time);
    const all = [...this.#leases.values()].flatMap((renewers) => [...renewers.values()]);
    if (all.length > MAX_LEASES) all.sort((one, other) => endOf(one) - endOf(other));
    for (const [index, lease] of all.entries()) {
      if (endOf(lease) >= time && index >= all.length - MAX_LEASES) continue;
      const renewers = this.#leases.get(lease.lease);
      renewers?.delete(lease.connection);
      if (renewers?.size === 0) this.#leases.delete(lease.lease);
    }
  }
}

/** When a lease ends, unless it is renewed again. */
function endOf({ revokedAt, lastRenewedAt, ttl }: SeenLease): number {
  return revokedAt ?? lastRenewedAt + (ttl ?? 0) * 1000;
}
