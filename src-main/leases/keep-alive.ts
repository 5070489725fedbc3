import { isAccessDenied } from '@shared/contract/base/refusals';
import type { FailureValue } from '@shared/contract/base/failures';
import type { KeepAliveState } from '@shared/contract/leases';
import { causeText, Failure, failureOf } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import { Backoff, refusalBackoffMs } from '../base/scheduling/backoff';
import { sleepUntilWoken } from '../base/scheduling/sleep';
import type { Log } from '../base/log';
import { renewUntilAnswered } from '../etcd/calls/lease';
import { hexId } from '../etcd/ids';
import type { ExpectedCluster } from '../etcd/expected-cluster';
import type { Asked } from './expiry';
import { renewalWait } from './schedule';
import type { LeaseSource } from './source';

/** The shortest pause between attempts; a short lease has little time. Milliseconds. */
const AGAIN_MS = 200;
const UNANSWERED: FailureValue = { code: 'LEASE_RENEWAL_UNANSWERED', data: {} };

export interface KeepAliveOptions {
  readonly source: LeaseSource;
  readonly id: bigint;
  /** In seconds, from the caller's renewal just before. */
  readonly ttl: number;
  /** When that renewal was sent, by `clock`. */
  readonly askedAt: number;
  /** Milliseconds, monotonic. */
  readonly clock: () => number;
  /** Called after each renewal. */
  readonly renewed: (ttl: number, asked: Asked) => void;
  /** Called after each change of `state`. */
  readonly changed: () => void;
  readonly log: Log;
}

/**
 * Keeps a lease alive from construction to `dispose`: renews it every third of its TTL, and keeps trying whatever
 * happens to members, until etcd says that the lease is gone, or refuses to renew it for as long as it lives. It also
 * ends when another cluster answers, where the same ID is somebody else's lease.
 */
export class KeepAlive implements Disposable {
  readonly #options: KeepAliveOptions;
  readonly #end = new AbortController();
  readonly #hurried = new Listeners();
  #hurries = 0;
  /** `hurry` is ignored before this time, by `clock`. */
  #nextHurryAt = -Infinity;
  #state: KeepAliveState;
  /** Fires when the lease's time is up and no renewal has been answered. */
  #overdue: NodeJS.Timeout | undefined;

  constructor(options: KeepAliveOptions) {
    this.#options = options;
    this.#state = { kind: 'kept', renewedAt: now() };
    void this.#keep(options.ttl, this.#end.signal);
  }

  get state(): KeepAliveState {
    return this.#state;
  }

  /**
   * Renews at once. Call it when the lease seems to be gone, so that the renewals end before somebody reuses its ID. Repeated calls
   * back off, because a faulty server may renew a lease and still report it as gone.
   */
  hurry(): void {
    const time = this.#options.clock();
    if (time < this.#nextHurryAt) return;
    this.#nextHurryAt = time + refusalBackoffMs(this.#hurries++);
    this.#hurried.emit();
  }

  dispose(): void {
    this.#end.abort();
    clearTimeout(this.#overdue);
  }

  async #keep(granted: number, signal: AbortSignal): Promise<void> {
    let ttl = granted;
    let renewedAt = this.#options.askedAt;
    // By the time of day, because the monotonic clock stands still while the machine sleeps.
    let renewedOn = Date.now();
    let refused = 0;
    const expected = this.#options.source.present();
    await this.#untilDue(ttl, renewedAt);
    const backoff = new Backoff();
    while (!signal.aborted) {
      const { id, clock, renewed, log } = this.#options;
      const askedAt = clock();
      try {
        ttl = await this.#renew(ttl, expected);
        if (isAborted(signal)) return;
        renewed(ttl, { askedAt, answeredAt: clock() });
        [renewedAt, renewedOn, refused] = [askedAt, Date.now(), 0];
        this.#set({ kind: 'kept', renewedAt: now() });
        await this.#untilDue(ttl, renewedAt);
      } catch (error) {
        if (isAborted(signal)) return;
        const failure = failureOf(error);
        const isRefused = isAccessDenied(failure.code);
        const leftMs = renewedAt + ttl * 1000 - clock();
        const isOver = isRefused && leftMs < 0;
        const isGone = failure.code === 'LEASE_NOT_FOUND';
        if (isGone || isOver || failure.code === 'OTHER_CLUSTER') {
          const cause = error instanceof Error ? causeText(error) : null;
          log.info('a lease is no longer kept alive', { lease: hexId(id), ...failure, cause });
          const seconds = Math.floor((Date.now() - renewedOn) / 1000);
          const tooLate = { code: 'LEASE_RENEWED_TOO_LATE', data: { ttl, seconds } } as const;
          const refusal = isGone && leftMs < 0 ? this.#refusal : null;
          this.#set({
            kind: 'ended',
            at: now(),
            failure: refusal ?? (isGone && seconds >= ttl ? tooLate : failure),
          });
          return;
        }
        this.#noteTrying(failure);
        const waitMs = isRefused
          ? Math.min(refusalBackoffMs(refused++), leftMs / 2)
          : Math.min(backoff.next(), renewalWait(ttl) / 10);
        await this.#pause(Math.max(AGAIN_MS, waitMs));
      }
    }
  }

  /** Why etcd refused the last renewal; null when it did not. */
  get #refusal(): FailureValue | null {
    const state = this.#state;
    return state.kind === 'trying' && isAccessDenied(state.failure.code) ? state.failure : null;
  }

  /** Returns the new TTL. Throws LEASE_NOT_RENEWED, and whatever the source throws. */
  async #renew(ttl: number, expected: ExpectedCluster): Promise<number> {
    const { source, id } = this.#options;
    const { signal } = this.#end;
    const seconds = await renewUntilAnswered(
      (over) => source.keepAlive(id, over, expected),
      renewalWait(ttl),
      signal,
    );
    if (seconds >= ttl) return seconds;
    // Each member raises a TTL to a minimum that follows its election timeout, so the same lease can get shorter.
    const { grantedTtl } = await source.timeToLive(id, { ...expected, keys: false, signal });
    if (seconds >= grantedTtl) return seconds;
    throw new Failure('LEASE_NOT_RENEWED', { seconds });
  }

  /** Waits for the next renewal, and starts `#overdue`. Counts from when the last one was sent, so a slow link does not stretch the interval. */
  #untilDue(ttl: number, askedAt: number): Promise<void> {
    const waitMs = renewalWait(ttl);
    this.#overdue = setTimeout(() => this.#noteTrying(UNANSWERED), 3 * waitMs);
    return this.#pause(Math.max(AGAIN_MS, askedAt + waitMs - this.#options.clock()));
  }

  #noteTrying(failure: FailureValue): void {
    const since = this.#state.kind === 'trying' ? this.#state.since : now();
    this.#set({ kind: 'trying', since, failure });
  }

  /** A new password may save the lease, and another history should end it now, not minutes later. */
  #pause(ms: number): Promise<void> {
    const { source } = this.#options;
    return sleepUntilWoken(
      ms,
      this.#end.signal,
      (wake) => source.onReconnect(wake),
      (wake) => source.onOtherHistory(wake),
      (wake) => this.#hurried.add(wake),
    );
  }

  #set(state: KeepAliveState): void {
    clearTimeout(this.#overdue);
    this.#state = state;
    this.#options.changed();
  }
}

function now(): string {
  return new Date().toISOString();
}

/** A function, because the compiler would otherwise assume that the flag cannot change during an await. */
function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
