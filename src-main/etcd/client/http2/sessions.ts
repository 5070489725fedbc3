import type { ClientHttp2Session } from 'node:http2';

/** How much a server may send ahead: by HTTP/2's default, and at most. Bytes. */
const FIRST_WINDOW = 65_535;
export const WIDEST_WINDOW = 2 * 2 ** 20;
/** A window holds no more than its link carried in this time, since pings and other calls wait behind it. Milliseconds. */
const QUEUE_MS = 1000;

/**
 * Doubles the flow-control window of a connection whenever the link proves fast enough. gRPC for Node stays at 64 kB, which is
 * 1.3 MB a second at a round trip of 50 ms, and which stops the server whenever the event loop is busy.
 */
export function windowWidener(session: ClientHttp2Session): (data: Buffer) => void {
  let window = FIRST_WINDOW;
  let [since, received] = [-Infinity, 0];
  return ({ length }) => {
    if (window === WIDEST_WINDOW || session.destroyed) return;
    const now = performance.now();
    if (now - since > QUEUE_MS) [since, received] = [now, 0];
    received += length;
    if (received < 2 * window) return;
    window = Math.min(2 * window, WIDEST_WINDOW);
    session.settings({ initialWindowSize: window });
    session.setLocalWindowSize(window);
  };
}
