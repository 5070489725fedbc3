import { Failure } from '../base/failure';

/** Streams that one transport may have open at once. A window with every view open uses about a hundred. */
export const MAX_STREAMS = 1000;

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
    if (this.#count >= MAX_STREAMS) throw new Failure('TOO_MANY_STREAMS', { limit: MAX_STREAMS });
    this.#count++;
    let isOpen = true;
    return () => {
      if (isOpen) this.#count--;
      isOpen = false;
    };
  }
}

/** What a call knows about the transport that it came through. */
export interface CallContext {
  readonly streams: OpenStreams;
  /** Whether the caller opened the audience URL. */
  readonly isAudience?: boolean;
  readonly audienceUrl?: string;
  /** Set for a browser. `offer` returns a URL that sends a file of this machine. */
  readonly downloads?: { offer(path: string): string };
  /** Of this call alone: see `Confirmable`. */
  readonly confirmed?: boolean;
  /** Set when the transport can be slow. `caughtUp` waits until nearly everything sent so far has arrived. */
  readonly delivery?: { caughtUp(signal?: AbortSignal): Promise<void> };
}

/** Creates the context for a new transport. */
export function callContext(about: Omit<CallContext, 'streams'> = {}): { readonly context: CallContext } {
  return { context: { ...about, streams: new OpenStreams() } };
}
