import { type ClientHttp2Session, type ClientHttp2Stream, constants } from 'node:http2';

const EVERY_MS = 250;
/** Fewer bytes in that time may be only pings and window updates. */
const LEAST_BYTES = 500;
/** Longer than a slow round trip, and than the gaps of a tunnel. Milliseconds. */
const QUIET_MS = 5000;

/**
 * Calls `moved` while the rest of a cancelled answer arrives; give each stream to the result. That data reaches no stream, and up to
 * a whole window of it can be on its way: minutes on a narrow link, which would look dead meanwhile.
 */
export function whileAbandoned(
  session: ClientHttp2Session,
  moved: (bytes: number) => void,
): (stream: ClientHttp2Stream) => void {
  let timer: NodeJS.Timeout | null = null;
  let until = 0;
  function look(before: number): void {
    timer = null;
    if (session.destroyed) return;
    const { bytesRead } = session.socket;
    if (bytesRead - before >= LEAST_BYTES) {
      until = performance.now() + QUIET_MS;
      moved(bytesRead - before);
    }
    if (performance.now() < until) timer = setTimeout(look, EVERY_MS, bytesRead).unref();
  }
  return (stream) =>
    void stream.once('close', () => {
      if (stream.rstCode !== constants.NGHTTP2_CANCEL) return;
      until = performance.now() + QUIET_MS;
      if (!timer) look(Infinity);
    });
}
