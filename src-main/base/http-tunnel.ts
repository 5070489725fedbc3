import { request, type RequestOptions } from 'node:http';
import type { Socket } from 'node:net';

/** What a proxy answered. `socket` is null unless it agreed. */
export interface TunnelAnswer {
  readonly status: number | null;
  readonly socket: Socket | null;
}

/**
 * Asks the proxy of `options` for a tunnel to `authority`, which is `host:port` (RFC 9110, 9.3.6). The request's signal
 * does not control the socket that it yields. Fails with Node's error.
 */
export function requestTunnel(options: RequestOptions, authority: string): Promise<TunnelAnswer> {
  return new Promise((resolve, reject) => {
    request({ ...options, method: 'CONNECT', path: authority })
      .on('error', reject)
      .once('connect', ({ statusCode = null }, socket, head) => {
        if (statusCode !== 200) socket.destroy();
        else if (head.length > 0) socket.unshift(head);
        resolve({ status: statusCode, socket: statusCode === 200 ? socket : null });
      })
      .end();
  });
}
