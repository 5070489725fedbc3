import { losesDeletions } from '@shared/etcd/known-bugs';
import { Allowance } from '../../base/allowance';
import { pause } from '../../base/live';
import { range } from '../calls/kv';
import { asFailure } from '../failures';
import type { EtcdClient } from '../links/client';
import type { EndpointLink } from '../links/endpoint-link';
import { checkLandmarks, gotNoAnswer } from './watch-start';

/** How many checks may run back to back, and the pause before each further one, in milliseconds. */
const [CHECKS_AT_ONCE, CHECK_EVERY_MS] = [10, 50];
/** How often the history is checked whether or not events arrive. Milliseconds. */
const POLL_MS = 3000;

/** `uncertain`: the deletions of the next revision may be lost. `unanswered`: nothing is proven. */
export type Finding = 'sound' | 'uncertain' | 'unanswered';

/**
 * Guards one stream through etcd's gRPC proxy. When the proxy loses its member, it resumes the watch without a word. So any
 * response may be the first after a restore or a compaction, and the checks of a watch that resumes are made before its events
 * count. One check covers all revisions that the cluster has reached by then. The client's lineage learns of another history.
 */
export class ProxyGuard {
  readonly #checks = new Allowance(CHECKS_AT_ONCE, CHECK_EVERY_MS);
  #checkedUpTo = 0n;

  /** Works until `signal` aborts. `key` is one that the user may read. */
  constructor(
    private readonly client: EtcdClient,
    private readonly link: EndpointLink,
    private readonly key: Uint8Array,
    private readonly signal: AbortSignal,
  ) {
    void this.#poll();
  }

  /** Whether a response with that revision in its header must wait for `check`. */
  doubts(revision: bigint): boolean {
    return revision > this.#checkedUpTo;
  }

  /** Checks a watch that wants revision `next`. Reads up to two keys, or four where etcd `losesDeletions`. Never fails. */
  async check(next: bigint): Promise<Finding> {
    const { client, link, signal } = this;
    const restMs = this.#checks.spend();
    if (restMs > 0) await pause(restMs, signal);
    const [failure, finding] = await Promise.all([
      checkLandmarks(client, link, signal),
      next > 1n && losesDeletions(link.version) ? this.#checkDeletions(next) : ('sound' as const),
    ]);
    this.#checkedUpTo = client.lineage.newest;
    return failure ? 'unanswered' : finding;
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
    const read = range(client, { key, revision, keysOnly: true }, { signal });
    const failure = await read.then(() => null, asFailure);
    if (failure && gotNoAnswer(failure)) throw failure;
    return failure?.code === 'REVISION_COMPACTED';
  }

  /** A restored cluster may have no event to send. */
  async #poll(): Promise<void> {
    const { client, link, signal } = this;
    await pause(POLL_MS, signal);
    while (!signal.aborted) {
      await checkLandmarks(client, link, signal);
      await pause(POLL_MS, signal);
    }
  }
}
