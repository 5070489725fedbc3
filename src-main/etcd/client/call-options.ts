import type { ExpectedCluster } from '../expected-cluster';
import type { RequestSubject } from '../request-subject';

/** A call that expects another cluster or history is not sent, and fails with OTHER_CLUSTER. */
export interface CallOptions extends ExpectedCluster {
  /** Cancels the call on both sides. */
  readonly signal?: AbortSignal;
  /** Cancels the call only while it was not sent, so that the outcome of a write is always known. */
  readonly unsent?: AbortSignal | undefined;
  /** For a read that prepares a write: that write's name, such as Txn. A client holds the read under it while nobody leads. */
  readonly heldAs?: string;
  /** A client runs this before it sends a call that had to wait. When it throws, the call is not sent. */
  readonly recheck?: () => Promise<void>;
  /** An upper bound for the size of a write. It spares a client encoding the request twice, to allow for its upload. */
  readonly requestBytes?: number;
  /** Milliseconds; the channel's default when omitted. Every call has a deadline. */
  readonly deadlineMs?: number;
  /**
   * Lets a call go on past its deadline while its connection keeps carrying data, for 6 minutes at most, so that a long answer can
   * cross a narrow link. A client's calls do so by default, unless they name a deadline.
   */
  readonly extendsDeadline?: boolean;
  /** A longer answer is refused at its first bytes, before it crosses the link; see `isOverLimit`. */
  readonly maxBytes?: number | undefined;
}

export interface ChannelCallOptions extends CallOptions {
  /** Makes the member refuse at once, without any effect, while it knows no leader. */
  readonly needsLeader?: boolean;
  /** The same for a sign-in alone, which would otherwise wait for a leader. */
  readonly signInNeedsLeader?: boolean;
  /** Sends the call without the user, for calls that need no user. */
  readonly anonymous?: boolean;
}

/** A stream has no deadline; a silent peer is noticed within 15 s, or later on a very slow link. */
export type StreamOptions = Pick<CallOptions, 'signal'>;

export interface OpenOptions extends Pick<ChannelCallOptions, 'signal' | 'anonymous' | 'maxBytes'> {
  /** What the stream is about, for the text of a failure. */
  readonly subject?: RequestSubject;
  /** Whether it stays open. It then fails with NO_STREAM_LEFT rather than take the last stream that the server allows. */
  readonly isLasting?: boolean;
}
