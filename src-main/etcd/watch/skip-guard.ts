import { hidesCompactions } from '@shared/etcd/known-bugs';
import { isFailure } from '../../base/failure';
import { fromOwnStore } from '../calls/kv';
import { KV } from '../gen/kv_pb';
import type { Upstream } from '../client/upstream';
import type { WatchAnswer } from './watch-response';

/** Fewer responses than the 128 that etcd queues for a watch. */
const SAFE_RUN = 100;
/** A member reads one key from its own store within this time, or longer on a slow link. Milliseconds. */
const READ_MS = 2000;

/**
 * Guards one stream against a member that `hidesCompactions`. Such a member skips events only behind a full queue, and only when the
 * watch's next revision is compacted. So a read at that revision proves that it has skipped nothing so far. That covers the responses
 * that it had made by then, and the next 100.
 */
export class SkipGuard {
  /** Responses since the last proof. */
  #run = 0;
  /** The member's revision at that proof. A response with a lower one in its header was made before. */
  #provenAt = 0n;

  constructor(
    private readonly upstream: Upstream,
    private readonly key: Uint8Array,
  ) {}

  /** Whether events from revision `next` on may have been skipped before this response. Call it once for each response. */
  doubts({ events, revision, isRequested, canceled }: WatchAnswer, next: bigint): boolean {
    const hadRun = this.#run >= SAFE_RUN;
    // The answer to a progress request may not have gone through the queue.
    if (!isRequested) this.#run++;
    if (!hadRun || canceled || revision < this.#provenAt) return false;
    return (!events || events.first > next) && hidesCompactions(this.upstream.version);
  }

  /** Whether it is proven that nothing was skipped. Reads one key at the member, which needs no leader. Never fails. */
  async prove(next: bigint, signal: AbortSignal): Promise<boolean> {
    const { upstream, key } = this;
    const request = { key, revision: next, keysOnly: true, ...fromOwnStore() };
    const options = { signal, deadlineMs: upstream.timeouts.answerMs(READ_MS), extendsDeadline: true };
    this.#run = 0;
    try {
      const { header } = await upstream.channel.unary(KV.method.range, request, options);
      this.#provenAt = header?.revision ?? 0n;
      return true;
    } catch (error) {
      return isFailure(error) && error.code === 'REVISION_FUTURE';
    }
  }
}
