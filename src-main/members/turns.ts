import { isDeepStrictEqual } from 'node:util';
import type { MemberRow } from '@shared/contract/members';
import type { Clock } from './polling';
import { isSettled, withoutTimes } from './row';

/** How long the answers must have stayed the same. Milliseconds. */
const QUIET_MS = 10_000;
/** Each member is still asked at every third interval. */
const MAX_TURNS = 3;
/** A longer interval costs little as it is. Milliseconds. */
const MAX_INTERVAL_MS = 1000;

/**
 * Lets the nodes of a quiet local cluster take turns at being asked. Any of them shows a write, and their logs and processes
 * tell of a failover first. Remote members have neither, so each is asked every time.
 */
export class Turns {
  #rows: readonly MemberRow[] = [];
  #changedAt: number;

  constructor(private readonly clock: Clock) {
    this.#changedAt = clock();
  }

  take(rows: readonly MemberRow[]): void {
    const now = rows.map(withoutTimes);
    if (!isDeepStrictEqual(now, this.#rows)) this.end();
    this.#rows = now;
  }

  /** Has all members asked again, until the cluster is quiet once more. */
  end(): void {
    this.#changedAt = this.clock();
  }

  /** Whether that endpoint leaves out the call that is due now. */
  isResting(url: string, intervalMs: number): boolean {
    const now = this.clock();
    const place = this.#rows.filter(isSettled).findIndex(({ endpoint }) => endpoint === url);
    if (now - this.#changedAt < QUIET_MS || intervalMs > MAX_INTERVAL_MS || place < 0) return false;
    const turns = Math.min(this.#rows.filter(isSettled).length, MAX_TURNS);
    return Math.floor(now / intervalMs) % turns !== place % turns;
  }
}
