import { type ClientHttp2Stream, constants } from 'node:http2';
import type { Socket } from 'node:net';

const EVERY_MS = 100;
/** Fewer bytes in that time may be only headers, pings and window updates. */
const MIN_BYTES = 400;
/** How long to wait for such data: longer than a slow round trip, and than the gaps of a tunnel. Milliseconds. */
const QUIET_MS = 5000;

/**
 * Calls `moved` while a TCP socket brings data that reaches no stream; give each stream to the result. At 10 kB a second, a TLS record
 * takes 1.6 s to complete and the rest of a cancelled answer minutes, and the link would look dead meanwhile.
 */
export function whileUndelivered(
  socket: Socket,
  moved: (bytes: number) => void,
): (stream: ClientHttp2Stream) => void {
  /** What may bring such data, and until when. An idle connection is not polled. */
  const awaited = new Map<object, number>();
  let isPolling = false;
  let delivered = 0;

  function poll(readBefore: number): void {
    const [now, { bytesRead }] = [performance.now(), socket];
    const undelivered = bytesRead - readBefore - delivered;
    delivered = 0;
    if (undelivered >= MIN_BYTES) {
      awaited.set(socket, now + QUIET_MS);
      moved(undelivered);
    }
    for (const [source, until] of awaited) if (until < now) awaited.delete(source);
    isPolling = awaited.size > 0 && !socket.destroyed;
    if (isPolling) setTimeout(poll, EVERY_MS, bytesRead).unref();
  }

  function expect(source: object): void {
    awaited.set(source, performance.now() + QUIET_MS);
    if (!isPolling) poll(socket.bytesRead);
  }

  return (stream) => {
    expect(stream);
    stream.on('data', ({ length }: Buffer) => (delivered += length));
    stream.once('close', () => {
      awaited.delete(stream);
      if (stream.rstCode === constants.NGHTTP2_CANCEL) expect(socket);
    });
  };
}
