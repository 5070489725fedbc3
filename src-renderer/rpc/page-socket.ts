import { ORPCError } from '@orpc/client';
import { announcedIn, MAX_MESSAGE_BYTES, travelMs } from '@shared/socket';

/** What a round trip and a short message take on a slow link. Milliseconds. */
const SHORT_MS = 4000;

/**
 * A WebSocket that refuses to send a message over the size limit, which would make the engine close it. That call fails
 * with REQUEST_TOO_LARGE, and all others continue.
 */
export class PageSocket extends WebSocket {
  /** Bytes since the last ping. */
  #sent = 0;
  /** The latest time at which the next message should arrive, if one is on its way. */
  #nextBy = 0;

  constructor(...options: ConstructorParameters<typeof WebSocket>) {
    super(...options);
    this.addEventListener('message', ({ data }) => {
      this.#nextBy = performance.now() + SHORT_MS + travelMs(announcedIn(data));
    });
  }

  /** See `Transport`. */
  queuePing(): () => boolean {
    const answerBy = performance.now() + SHORT_MS + travelMs(this.#sent);
    this.#sent = 0;
    return () => performance.now() < Math.max(answerBy, this.#nextBy);
  }

  override send(message: Parameters<WebSocket['send']>[0]): void {
    const bytes = sizeOf(message);
    if (bytes > MAX_MESSAGE_BYTES) throw new ORPCError('REQUEST_TOO_LARGE', { data: { bytes } });
    this.#sent += bytes;
    super.send(message);
  }
}

function sizeOf(message: Parameters<WebSocket['send']>[0]): number {
  if (message instanceof Blob) return message.size;
  if (typeof message !== 'string') return message.byteLength;
  // A UTF-16 unit takes at most three bytes in UTF-8.
  return message.length * 3 <= MAX_MESSAGE_BYTES ? message.length : new TextEncoder().encode(message).length;
}
