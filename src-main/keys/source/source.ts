import type { FailureValue } from '@shared/contract/base/failures';
import type { KeyRange } from '@shared/contract/keys';
import type { Disposable } from '../../base/lifecycle';
import type { KeyPage } from '../../etcd/calls/key-pages';

/** A change of a key at a revision. `key` is a view: copy what you keep. */
export interface KeyEvent {
  readonly kind: 'put' | 'delete';
  readonly key: Uint8Array;
  readonly revision: bigint;
}

/**
 * Why events are missed: they were compacted before they arrived, or another history, or another cluster, answers now. After an
 * `outage` of all endpoints that may be so without a sign.
 */
export type Missed =
  { readonly kind: 'compacted'; readonly revision: bigint } | { readonly kind: 'outage' } | OtherHistory;

/** The cluster was known to be at revision `from`, and what answers now is at `to`. */
export interface OtherHistory {
  readonly kind: 'other-history' | 'other-cluster';
  readonly from: bigint;
  readonly to: bigint;
}

/** Receives the events of a watch of a range, in order. */
export interface KeyListener {
  /**
   * A member serves the watch: called at first, and again after each loss. `behind` is a revision that the cluster has
   * reached and the watch has not, for some time; null for none. Called again when that changes.
   */
  following(behind: bigint | null): void;
  /** A large revision comes in several calls. `isWhole`: the last revision is known to be complete. */
  events(events: readonly KeyEvent[], isWhole: boolean): void;
  /** No member serves the watch now; it will resume where it was. */
  lost(failure: FailureValue | null): void;
  /** Events cannot be known any more, so the keys must be listed again. No call follows. */
  missed(why: Missed): void;
  /** etcd refuses the watch. No call follows. */
  failed(failure: FailureValue): void;
}

/** Where a keyspace lists and watches its names: a cluster, or a test's. Failures are `Failure`s. */
export interface KeyspaceSource {
  /** Pages at the given revision, or at the newest. REVISION_COMPACTED when it is compacted meanwhile. */
  pages(range: KeyRange, revision: bigint | null, signal: AbortSignal): AsyncIterable<KeyPage>;
  /** All keys of a range in one page; null unless they are very few. */
  few(range: KeyRange, revision: bigint, signal: AbortSignal): Promise<KeyPage | null>;
  /** Delivers the events of a range from a revision on, until disposed of. */
  watch(range: KeyRange, from: bigint, listener: KeyListener): Disposable;
  /**
   * Calls `listener` when it switched to another cluster or another user, so that nothing known of it is valid any
   * more.
   */
  onReconnect(listener: () => void): Disposable;
  /** Calls `listener` when another history or another cluster answers. A watch tells its own listener. */
  onOtherHistory(listener: (other: OtherHistory) => void): Disposable;
  /** The ID of the cluster that answers, in hex; undefined while it is not known. */
  clusterId(): string | undefined;
  /** Tells `onOtherHistory` when the cluster lacks a change that was seen. Fails as a read does. */
  checkHistory(signal: AbortSignal): Promise<void>;
  /** Tells `onOtherHistory` when the range had other keys than these at that revision. Never fails. */
  checkKeys(
    range: KeyRange,
    revision: bigint,
    keys: readonly Uint8Array[],
    signal: AbortSignal,
  ): Promise<void>;
  /** Calls `listener` a few seconds after the user's roles let them read other keys than before. */
  onRegranted(listener: () => void): Disposable;
  /** The user that the certificate names when none is set; null when it names none. */
  certificateUser(): string | null;
  /** The ranges that a user's roles let them read, in any order. */
  granted(user: string): Promise<readonly KeyRange[]>;
}

/** The end of a range up to the last key. */
export const END = Uint8Array.of(0);

/** Every key. */
export const allKeys: KeyRange = { key: Uint8Array.of(0), rangeEnd: END };
