import { Failure } from '../base/failure';

/** Streams that one transport may have open at once. A window with all that it can show has a hundred. */
export const MOST_STREAMS = 1000;

/** The streams that are open on one transport. */
export class OpenStreams {
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /**
   * Counts a stream until the returned function is called; calling that again does nothing. Fails with TOO_MANY_STREAMS
   * at the limit.
   */
  add(): () => void {
    if (this.#count >= MOST_STREAMS) throw new Failure('TOO_MANY_STREAMS', { limit: MOST_STREAMS });
    this.#count++;
    let isOpen = true;
    return () => {
      if (isOpen) this.#count--;
      isOpen = false;
    };
  }
}

/** What each call is told of the transport that brought it. */
export interface CallContext {
  readonly streams: OpenStreams;
  /** Whether it came by the audience's link. */
  readonly isAudience?: boolean;
  readonly audienceLink?: string;
  /** Set when the transport can be slow. `caughtUp` waits until nearly everything sent so far has arrived. */
  readonly receipts?: { caughtUp(signal?: AbortSignal): Promise<void> };
}

/** For a new transport. */
export function callContext(about: Omit<CallContext, 'streams'> = {}): { readonly context: CallContext } {
  return { context: { ...about, streams: new OpenStreams() } };
}
