import { RateLimiter } from '../../base/rate-limiter';
import { pause } from '../../base/live';
import { fromOwnStore } from '../calls/kv';
import { KV } from '../gen/kv_pb';
import type { EtcdClient } from '../client/client';
import type { Upstream } from '../client/upstream';
import { checkLandmarks, smallRead } from './watch-start';

/** How many checks may run back to back, and the pause before each further one, in milliseconds. */
const [CHECKS_AT_ONCE, CHECK_EVERY_MS] = [10, 50];
/** The same for the extra reads of individual watches. */
const [READS_AT_ONCE, READ_EVERY_MS] = [100, 5];
/** How often the history is checked whether or not events arrive. Milliseconds. */
const POLL_MS = 3000;

const open = new WeakMap<Upstream, ProxyHistory>();

/**
 * Checks the landmarks through one gRPC proxy, once for all watches there: a tree can have a hundred. It tells the client's
 * lineage when the history has changed.
 */
export class ProxyHistory {
  readonly #checks = new RateLimiter(CHECKS_AT_ONCE, CHECK_EVERY_MS);
  readonly #reads = new RateLimiter(READS_AT_ONCE, READ_EVERY_MS);
  readonly #ended = new AbortController();
  #users = 0;
  #checked = { epoch: -1, upTo: 0n };
  #last: Promise<unknown> = Promise.resolve();
  /** The check that has not begun yet. */
  #next: Promise<boolean> | null = null;

  private constructor(
    private readonly client: EtcdClient,
    private readonly upstream: Upstream,
    private key: Uint8Array,
  ) {
    void this.#poll();
  }

  /** Returns the link's shared instance, which runs until every caller's signal has aborted. */
  static of(client: EtcdClient, upstream: Upstream, key: Uint8Array, signal: AbortSignal): ProxyHistory {
    const history = open.get(upstream) ?? new ProxyHistory(client, upstream, key);
    open.set(upstream, history);
    history.#users++;
    signal.addEventListener('abort', () => {
      if (--history.#users > 0) return;
      open.delete(upstream);
      history.#ended.abort();
    });
    return history;
  }

  /** The revision that the cluster had reached at the last check of its present history. */
  get checkedUpTo(): bigint {
    return this.#checked.epoch === this.client.lineage.epoch ? this.#checked.upTo : 0n;
  }

  /**
   * Waits for a check that begins after this call, and returns whether it got an answer. `key` is one that the user may read.
   * Reads up to three keys. Never fails.
   */
  check(key: Uint8Array): Promise<boolean> {
    this.key = key;
    this.#next ??= this.#last.then(() => this.#run());
    this.#last = this.#next;
    return this.#next;
  }

  /** Waits until a watch may make an extra read. */
  async turnToRead(signal: AbortSignal): Promise<void> {
    const restMs = this.#reads.spend();
    if (restMs > 0) await pause(restMs, signal);
  }

  async #run(): Promise<boolean> {
    const { client, upstream } = this;
    const { signal } = this.#ended;
    const restMs = this.#checks.spend();
    if (restMs > 0) await pause(restMs, signal);
    this.#next = null;
    // The landmarks may be compacted, or there may be none. So an extra read gets the cluster's revision.
    const request = { key: this.key, keysOnly: true, ...fromOwnStore() };
    const [failure, now] = await Promise.all([
      checkLandmarks(client, upstream, signal),
      upstream.channel.unary(KV.method.range, request, smallRead(client, signal)).catch(() => null),
    ]);
    if (failure) return false;
    this.#checked = { epoch: client.lineage.epoch, upTo: now?.header?.revision ?? client.lineage.newest };
    return true;
  }

  /** A restored cluster may have no event to send. */
  async #poll(): Promise<void> {
    const { signal } = this.#ended;
    await pause(POLL_MS, signal);
    while (!signal.aborted) {
      await this.check(this.key);
      await pause(POLL_MS, signal);
    }
  }
}
