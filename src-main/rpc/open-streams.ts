import { Failure } from '../base/failure';

/** Streams that one transport may have open at once. A window with all that it can show has a hundred. */
export const MOST_STREAMS = 1000;

/** The audience's window has six, and a few calls that wait for their turn. */
const MOST_OF_AUDIENCE = 20;

/** The streams that are open on one transport. */
export class OpenStreams {
  #count = 0;

  constructor(readonly limit = MOST_STREAMS) {}

  get count(): number {
    return this.#count;
  }

  /**
   * Counts one more until the result is called, which may be called again. Fails with TOO_MANY_STREAMS when so many are
   * open already.
   */
  add(): () => void {
    if (this.#count >= this.limit) throw new Failure('TOO_MANY_STREAMS', { limit: this.limit });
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
  return {
    context: { ...about, streams: new OpenStreams(about.isAudience ? MOST_OF_AUDIENCE : MOST_STREAMS) },
  };
}
