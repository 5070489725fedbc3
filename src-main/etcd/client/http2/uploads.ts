import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2';

/** The narrowest link that must work, 10 kB a second, less a fifth for packet headers and jitter. Bytes a second. */
const NARROW = 8000;
/** A shorter request crosses that link within every limit. Bytes. */
const SHORT = 4096;
/** Sending this much counts as progress of a request. Probes and pings are smaller. Bytes. */
const STEP = 8192;
/** How long the buffers of a link may hold sent bytes while the server is silent, and how often progress is checked. Milliseconds. */
const [BUFFERED_MS, LOOK_MS] = [30_000, 250];

/** The whole seconds that a request of this many bytes may take to arrive. Milliseconds. */
export function uploadMs(bytes: number): number {
  return Math.floor(bytes / NARROW) * 1000;
}

/**
 * Calls `listener` several times a second while a long request may still be on its way, with the bytes that a narrow link carries
 * meanwhile. Probes and pings wait behind it, so the server's silence proves nothing until the sent bytes have had time to arrive.
 */
export function whileUploading(
  session: ClientHttp2Session,
  stream: ClientHttp2Stream,
  listener: (bytes: number) => void,
): void {
  const write = stream.write.bind(stream);
  stream.write = (message: Uint8Array, ...rest: never[]) => {
    if (message.length > SHORT) follow(session, stream, listener);
    return write(message, ...rest);
  };
}

function follow(
  session: ClientHttp2Session,
  stream: ClientHttp2Stream,
  listener: (bytes: number) => void,
): void {
  const [startedAt, before] = [performance.now(), session.socket.bytesWritten];
  let [left, read, movedAt] = [-STEP, session.socket.bytesRead, startedAt];
  const timer = setInterval(() => {
    if (session.destroyed) return;
    const { bytesWritten, bytesRead } = session.socket;
    const [now, written] = [performance.now(), bytesWritten - before];
    const isSending = written - left >= STEP;
    if (isSending) left = written;
    // Over TLS, etcd lets a megabyte into the buffers at once. Only its window updates show that it arrives.
    if (isSending || bytesRead > read) movedAt = now;
    read = bytesRead;
    const until = Math.min(startedAt + (1000 * left) / NARROW, movedAt + BUFFERED_MS);
    if (now < until) listener((NARROW * LOOK_MS) / 1000);
  }, LOOK_MS);
  const stop = () => clearInterval(timer);
  stream.once('response', stop).once('close', stop);
}
