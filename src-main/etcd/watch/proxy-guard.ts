import { losesDeletions } from '@shared/etcd/known-bugs';
import { range } from '../calls/kv';
import { asFailure } from '../failures';
import type { EtcdClient } from '../links/client';
import type { EndpointLink } from '../links/endpoint-link';
import { ProxyHistory } from './proxy-history';
import { gotNoAnswer } from './watch-start';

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

  /** Works until `signal` aborts. `key` is one that the user may read. */
  constructor(
    private readonly client: EtcdClient,
    private readonly link: EndpointLink,
    private readonly key: Uint8Array,
    private readonly signal: AbortSignal,
  ) {
    this.#history = ProxyHistory.of(client, link, key, signal);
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
    return next > 1n && losesDeletions(this.link.version) ? this.#checkDeletions(next) : 'sound';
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
