import { losesDeletions } from '@shared/etcd/known-bugs';
import type { Disposable } from '../../base/lifecycle';
import { pause } from '../../base/live';
import { range } from '../calls/kv';
import { asFailure } from '../failures';
import type { EtcdClient } from '../client/client';
import type { Upstream } from '../client/upstream';
import { ProxyHistory } from './proxy-history';
import { gotNoAnswer } from './watch-start';

/** A proxy's members answer in turn, so one status without a leader says little about the member that serves the stream. */
const LEADERLESS_PROBES = 3;
/** A new watch brings its first old events within this time, or longer on a slow link. Milliseconds. */
const COPY_MS = 2000;
/** The longest wait before a quiet stream is tested again. Milliseconds. */
const RETEST_MS = 240_000;

/** `uncertain`: the deletions of the next revision may be lost. `unanswered`: nothing is proven. */
export type Finding = 'sound' | 'uncertain' | 'unanswered';

/**
 * Guards one stream through etcd's gRPC proxy. When the proxy loses its member, it silently resumes the watch. So any
 * response may be the first after a restore or a compaction, and its events wait for the same checks as a resumed
 * watch. One check covers all revisions that the cluster has reached by then.
 */
export class ProxyGuard {
  readonly #history: ProxyHistory;
  #checkedUpTo = 0n;

  /**
   * Works until `signal` aborts. `key` is one that the user may read. `openCopy` opens a second watch for the events that the
   * first one waits for.
   */
  constructor(
    private readonly client: EtcdClient,
    private readonly upstream: Upstream,
    private readonly key: Uint8Array,
    private readonly openCopy: (heard: () => void) => Disposable,
    private readonly signal: AbortSignal,
  ) {
    this.#history = ProxyHistory.of(client, upstream, key, signal);
  }

  /** Whether the last few probes found no leader. The proxy keeps the stream open all the same. */
  get lacksLeader(): boolean {
    return this.upstream.probesWithoutLeader >= LEADERLESS_PROBES;
  }

  /** Whether a response with that revision in its header must wait for `check`. */
  doubts(revision: bigint): boolean {
    return revision > this.#checkedUpTo;
  }

  /**
   * Checks such a response to a watch that wants revision `next`. Where etcd `losesDeletions`, this costs up to two
   * extra reads. Never fails.
   */
  async check(revision: bigint, next: bigint): Promise<Finding> {
    if (revision > this.#history.checkedUpTo && !(await this.#history.check(this.key))) return 'unanswered';
    this.#checkedUpTo = this.#history.checkedUpTo;
    return next > 1n && losesDeletions(this.upstream.version) ? this.#checkDeletions(next) : 'sound';
  }

  /**
   * Calls `dropped` when a second watch gets events that this one does not. The proxy says nothing when etcd refuses to resume
   * its watch, as with an expired token. The first test comes after `firstMs`, and each wait is twice as long as the last.
   */
  whenDropped(firstMs: number, dropped: (waitedMs: number) => void): Disposable {
    const testing = new AbortController();
    const { signal } = testing;
    const isOver = () => signal.aborted;
    const test = async () => {
      for (let afterMs = firstMs; !isOver(); afterMs = Math.min(2 * afterMs, RETEST_MS)) {
        await pause(afterMs, signal);
        if (!isOver() && (await this.#copyGetsEvents(signal)) && !isOver()) dropped(afterMs);
      }
    };
    void test();
    return { dispose: () => testing.abort() };
  }

  async #copyGetsEvents(signal: AbortSignal): Promise<boolean> {
    let hasEvents = false;
    const copy = this.openCopy(() => (hasEvents = true));
    await pause(this.client.limitMs(COPY_MS), signal);
    await copy.dispose();
    return hasEvents;
  }

  /** Only a compaction at exactly that revision is a risk. The proxy reports a later one if it resumes after it. */
  async #checkDeletions(next: bigint): Promise<Finding> {
    try {
      const isAtCompaction = (await this.#isCompacted(next - 1n)) && !(await this.#isCompacted(next));
      return isAtCompaction ? 'uncertain' : 'sound';
    } catch {
      return 'unanswered';
    }
  }

  /** Fails when the read gets no answer. */
  async #isCompacted(revision: bigint): Promise<boolean> {
    const { client, key, signal } = this;
    await this.#history.turnToRead(signal);
    const read = range(client, { key, revision, keysOnly: true }, { signal });
    const failure = await read.then(() => null, asFailure);
    if (failure && gotNoAnswer(failure)) throw failure;
    return failure?.code === 'REVISION_COMPACTED';
  }
}
