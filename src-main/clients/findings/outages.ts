/** The time that a client gets to come back once it can. npm's etcd3 leaves a failed member alone for 5 s. */
const GRACE_MS = 10_000;
/** gRPC's back-off grows with the outage, up to two minutes. */
const MAX_BACKOFF_MS = 120_000;
const MAX_OUTAGES = 100;

export interface Outage {
  readonly from: number;
  /** Infinity while it lasts. */
  readonly to: number;
}

/** The times at which a client could not work: the cluster had no leader, or the user had cut it off or slowed it down. */
export class Outages {
  #all: readonly Outage[] = [];

  add({ from, to }: Outage): void {
    this.note(from, true);
    this.note(to, false);
  }

  note(now: number, isOut: boolean): void {
    const last = this.#all.at(-1);
    if (last?.to === Infinity) {
      if (!isOut) this.#all = [...this.#all.slice(0, -1), { from: last.from, to: now }];
    } else if (isOut) this.#all = [...this.#all.slice(1 - MAX_OUTAGES), { from: now, to: Infinity }];
  }

  hasAny(from: number, to: number): boolean {
    return this.#all.some((each) => each.from <= to && each.to >= from);
  }

  /** By when a correct client is back after a loss at `lostAt`. It gets at least `atLeastMs` without an outage. */
  deadlineAfter(lostAt: number, atLeastMs = 0): number {
    const since = this.#all.filter(({ to }) => to > lostAt);
    const outMs = since.reduce((sum, { from, to }) => sum + to - Math.max(from, lostAt), 0);
    return (since.at(-1)?.to ?? lostAt) + Math.max(atLeastMs, GRACE_MS + Math.min(outMs, MAX_BACKOFF_MS));
  }
}
