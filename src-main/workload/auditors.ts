import { prefixEnd } from '@shared/bytes';
import { type Audit, verdictOn } from '@shared/contract/workload';
import { isFailure } from '../base/failure';
import { pause } from '../base/live';
import { silentLog } from '../base/log';
import { getKey, put, putOperation, txn, unchangedSince } from '../etcd/calls/kv';
import { grantLease, leaseTimeToLive, revokeLease } from '../etcd/calls/lease';
import { lock } from '../etcd/calls/lock';
import type { EtcdClient } from '../etcd/client/client';
import { WatchSession } from '../etcd/watch/watch';
import type { HistoryLine } from './history';
import { isOwnWrite, nameIn, type WriteShape } from './operations';
import {
  bySearch,
  type FencedWrite,
  type LeaseLife,
  ofLeases,
  ofLock,
  ofWatch,
  type Watched,
} from './verdicts';

/** The shortest lease that etcd grants by default. Seconds. */
const TTL = 2;
const REST_MS = 100;
/** How long the watch, and the first lease, may take after the last operation. Milliseconds. */
const CATCH_UP_MS = 15_000;
/** More than a history has room for. */
const MAX_EVENTS = 300_000;

/** Further clients beside a workload, each of which tests a promise: one watches, one lets leases expire, two compete for a lock. */
export class Auditors {
  readonly #client: EtcdClient;
  readonly #prefix: string;
  readonly #ending = new AbortController();
  readonly #options = { signal: this.#ending.signal, deadlineMs: TTL * 1000 };
  readonly #watched: Watched = { events: [], gaps: [] };
  readonly #lives: LeaseLife[] = [];
  readonly #fenced: FencedWrite[] = [];
  readonly #watch: WatchSession;
  readonly #running: Promise<unknown>;
  #hasSeenOthers = false;

  /** Owns the client. Watches from the first revision, so the cluster should be a new one. */
  constructor(client: EtcdClient, prefix: string, own: WriteShape) {
    this.#client = client;
    this.#prefix = prefix;
    const key = this.#key('k');
    const { events, gaps } = this.#watched;
    this.#watch = new WatchSession(
      client,
      { key, rangeEnd: prefixEnd(key), startRevision: 1n },
      {
        events: (batch) => {
          if (events.length > MAX_EVENTS) return;
          // Deletions and the writes of other clients are not judged. A write of ours that comes garbled counts as missed.
          for (const { kv } of batch)
            if (kv && isOwnWrite(kv, own)) events.push({ revision: kv.modRevision, value: nameIn(kv.value) });
            else this.#hasSeenOthers = true;
        },
        gap: (gap) => gaps.push(gap),
        uncertain: () => undefined,
        wentBack: () => undefined,
      },
      silentLog,
    );
    const holdLock = () => this.#holdLock();
    this.#running = Promise.all(
      [() => this.#outliveLease(), holdLock, holdLock].map((round) => this.#repeat(round)),
    );
  }

  /**
   * Whether another client wrote to the workload's keys or deleted some, up to the revision of its last write. Null when the watch
   * has not seen all changes.
   */
  async sawOthers(revision: bigint): Promise<boolean | null> {
    await this.#catchUp(() => this.#isBehind(revision));
    if (this.#hasSeenOthers) return true;
    const { events, gaps } = this.#watched;
    return this.#isBehind(revision) || gaps.length > 0 || events.length > MAX_EVENTS ? null : false;
  }

  /** Ends them. `lines` is the workload's history, null when it is not complete; `revision` is that of its last write. */
  async end(lines: readonly HistoryLine[] | null, revision: bigint): Promise<Omit<Audit, 'kept' | 'order'>> {
    await this.#catchUp(
      () => this.#isBehind(revision) || this.#lives.length === 0 || this.#fenced.length === 0,
    );
    this.#ending.abort();
    this.#watch.dispose();
    await this.#running;
    this.#client.dispose();
    const undecided = verdictOn(0, 0);
    return {
      search: lines ? bySearch(lines) : undecided,
      watch: lines ? ofWatch(lines, this.#watched) : undecided,
      lease: ofLeases(this.#lives),
      lock: ofLock(this.#fenced),
    };
  }

  #isBehind(revision: bigint): boolean {
    return (this.#watch.revision ?? 0n) < revision;
  }

  async #catchUp(isBehind: () => boolean): Promise<void> {
    const deadline = AbortSignal.timeout(CATCH_UP_MS);
    while (isBehind() && !deadline.aborted) await pause(REST_MS);
  }

  #key(name: string): Buffer {
    return Buffer.from(`${this.#prefix}${name}`);
  }

  async #repeat(round: () => Promise<void>): Promise<void> {
    const { signal } = this.#ending;
    while (!signal.aborted) {
      await round().catch((error: unknown) => {
        if (!isFailure(error) && !signal.aborted) throw error;
      });
      await pause(REST_MS, signal);
    }
  }

  async #outliveLease(): Promise<void> {
    const askedAt = performance.now();
    const { id, ttl } = await grantLease(this.#client, { ttl: TTL }, this.#options);
    const key = this.#key(`lease/${id}`);
    await put(this.#client, { key, lease: id }, this.#options);
    // A read that fails tells nothing: this is the lease that lives through a failover.
    while (await getKey(this.#client, key, this.#options).catch(() => true)) {
      this.#ending.signal.throwIfAborted();
      await pause(REST_MS, this.#ending.signal);
    }
    const life = { ttlMs: ttl * 1000, livedMs: performance.now() - askedAt };
    if (life.livedMs >= life.ttlMs || (await this.#hasEnded(id))) this.#lives.push(life);
  }

  /** A key also goes when another client deletes it. */
  async #hasEnded(lease: bigint): Promise<boolean> {
    try {
      await leaseTimeToLive(this.#client, lease, this.#options);
      return false;
    } catch (error) {
      if (isFailure(error) && error.code === 'LEASE_NOT_FOUND') return true;
      throw error;
    }
  }

  /** Each round has a lease of its own, so that a call that etcd handles late cannot touch the next round's key. */
  async #holdLock(): Promise<void> {
    const { id: lease } = await grantLease(this.#client, { ttl: TTL }, this.#options);
    const key = await lock(this.#client, { name: this.#key('lock'), lease }, this.#options);
    const held = await getKey(this.#client, key, this.#options);
    if (!held) return;
    const write = {
      compare: [unchangedSince(key, held.modRevision)],
      success: [putOperation({ key: this.#key('guarded'), lease })],
    };
    for (let turn = 0; turn < 2; turn++) {
      const { succeeded, header } = await txn(this.#client, write, this.#options);
      if (succeeded && header) this.#fenced.push({ revision: header.revision, token: held.createRevision });
      await pause(REST_MS, this.#ending.signal);
    }
    await revokeLease(this.#client, lease, this.#options);
  }
}
