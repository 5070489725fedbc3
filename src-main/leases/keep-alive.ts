import { isAccessDenied } from '@shared/contract/base/refusals';
import type { KeepAliveState } from '@shared/contract/leases';
import { causeText, Failure, failureOf } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { Backoff, refusedWait } from '../base/pace/backoff';
import { rest } from '../base/pace/rest';
import type { Log } from '../base/log';
import { renewUntilAnswered } from '../etcd/calls/lease';
import { hexId } from '../etcd/ids';
import type { Asked } from './expiry';
import { renewalWait } from './schedule';
import type { LeaseSource } from './source';

/** The shortest pause between attempts while nobody answers; a short lease has little time. Milliseconds. */
const AGAIN_MS = 200;

export interface KeepAliveOptions {
  readonly source: LeaseSource;
  readonly id: bigint;
  /** The TTL in seconds, and when the caller renewed it, just before. */
  readonly ttl: number;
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
  #state: KeepAliveState;

  constructor(options: KeepAliveOptions) {
    this.#options = options;
    this.#state = { kind: 'kept', renewedAt: now() };
    void this.#keep(options.ttl, this.#end.signal);
  }

  get state(): KeepAliveState {
    return this.#state;
  }

  dispose(): void {
    this.#end.abort();
  }

  async #keep(granted: number, signal: AbortSignal): Promise<void> {
    let ttl = granted;
    let renewedAt = this.#options.clock();
    // By the time of day, because the monotonic clock stands still while the machine sleeps.
    let renewedOn = Date.now();
    let refused = 0;
    const meant = this.#options.source.present();
    await this.#pause(renewalWait(ttl));
    const backoff = new Backoff();
    while (!signal.aborted) {
      const { source, id, clock, renewed, log } = this.#options;
      const askedAt = clock();
      try {
        const renew = (over: AbortSignal) => source.keepAlive(id, over, meant);
        const answered = await renewUntilAnswered(renew, renewalWait(ttl), signal);
        if (isAborted(signal)) return;
        if (answered < ttl) throw new Failure('LEASE_NOT_RENEWED', { seconds: answered });
        ttl = answered;
        renewed(ttl, { askedAt, answeredAt: clock() });
        [renewedAt, renewedOn, refused] = [askedAt, Date.now(), 0];
        this.#set({ kind: 'kept', renewedAt: now() });
        await this.#pause(renewalWait(ttl));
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
          this.#set({ kind: 'ended', at: now(), failure: isGone && seconds >= ttl ? tooLate : failure });
          return;
        }
        const since = this.#state.kind === 'trying' ? this.#state.since : now();
        this.#set({ kind: 'trying', since, failure });
        const waitMs = isRefused
          ? Math.min(refusedWait(refused++), leftMs / 2)
          : Math.min(backoff.next(), renewalWait(ttl) / 10);
        await this.#pause(Math.max(AGAIN_MS, waitMs));
      }
    }
  }

  /** A new password may save the lease, and another history should end it now, not minutes later. */
  #pause(ms: number): Promise<void> {
    const { source } = this.#options;
    return rest(
      ms,
      this.#end.signal,
      (wake) => source.onReconnect(wake),
      (wake) => source.onOtherHistory(wake),
    );
  }

  #set(state: KeepAliveState): void {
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
