import type { KeyRange } from '@shared/contract/keys';
import type { FailureValue } from '@shared/contract/base/failures';
import type { WatchOptions } from '@shared/contract/watch';
import type { Disposable } from '../base/lifecycle';
import type { Event } from '../etcd/gen/mvcc_pb';
import type { WentBack } from '../etcd/client/lineage';
import type { RevisionTime } from '../etcd/revision-times';

/** Receives the events of a range, in order. */
export interface FeedListener {
  /** A member serves it from `revision` on: called at first, and again after each loss. */
  following(endpoint: string, revision: bigint): void;
  /**
   * Of a large revision the events come in several calls: it is whole when the feed's `revision` has reached it. Bytes
   * may be views on more: copy what you keep.
   */
  events(events: readonly Event[]): void;
  /** No member serves it now; it will resume. */
  lost(failure: FailureValue | null): void;
  /** All endpoints were lost, so a restore cannot be ruled out. The feed resumes at the next revision all the same. */
  outage(): void;
  /** Changes in `[from, to]` were compacted before they arrived. The feed continues after that. */
  missed(from: bigint, to: bigint): void;
  /** Deletions made at that revision may be missing. */
  uncertain(revision: bigint): void;
  /** The cluster has reached a revision that the feed has not brought, for some time; null when it has caught up. */
  behind(revision: bigint | null): void;
  /** Another history, or another cluster, answers now; the feed continues after `told.to`. */
  otherHistory(told: WentBack): void;
  /** etcd refuses it. The feed resumes where it was once the user or their role is fixed. */
  failed(failure: FailureValue): void;
}

export interface Feed extends Disposable {
  /** Everything up to this revision arrived, or does not concern the range. */
  readonly revision: bigint;
  /** Leaves all further events at etcd. From now on it tells only of another history, and its `revision` follows that. */
  rest(): void;
}

/**
 * Opens a feed of `range` from `revision` on, until it is disposed of; no call follows after that. With 0 it begins at the present,
 * whenever a member first serves it.
 */
export type OpenFeed = (
  range: KeyRange,
  revision: bigint,
  listener: FeedListener,
  options: WatchOptions,
) => Feed;

/** What watches need from a connection. */
export interface WatchSource {
  readonly open: OpenFeed;
  /**
   * The first revision of a watch that should begin at `from`, or now (null), as confirmed by the cluster.
   * REVISION_COMPACTED, REVISION_FUTURE, PERMISSION_DENIED.
   */
  beginning(range: KeyRange, from: bigint | null, signal?: AbortSignal): Promise<bigint>;
  /** See `RevisionTimes.around`. */
  seenAround(at: number): RevisionTime | null;
}
