import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import type { Server } from 'node:http';
import { createServer, type Server as TcpServer } from 'node:net';
import { systemErrorCode } from '../base/failure';

/** Where a server listens. */
export interface Place {
  /** An IP address. */
  readonly address: string;
  readonly port: number;
  /** The host name of its pages; absent when that is the address. */
  readonly name?: string;
}

/** Rejects with Node's error (EADDRINUSE, EACCES). Port 0 is any free one. */
export async function listenAt(server: TcpServer, address: string, port: number): Promise<Place> {
  await once(server.listen(port, address), 'listening');
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('the server has no port');
  return { address, port: bound.port };
}

/**
 * Listens at an origin that no server had before. An earlier server can leave cached scripts or a service worker in the browser,
 * which would get the session.
 *
 * Browsers send every name under `.localhost` to ::1 or 127.0.0.1, so the name is used only with the port on both. A system without
 * IPv6 gets one of 16 million loopback addresses instead.
 */
export async function listenAtNewOrigin(server: Server, ipv6Loopback = '::1'): Promise<Place> {
  const place = await listenAt(server, '127.0.0.1', 0);
  // An HTTP server has the same options for its own connections.
  const second = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
    server.emit('connection', socket),
  );
  try {
    await listenAt(second, ipv6Loopback, place.port);
  } catch (error) {
    await once(server.close(), 'close');
    if (systemErrorCode(error) === 'EADDRINUSE') return listenAtNewOrigin(server, ipv6Loopback);
    return listenAt(server, [127, randomInt(1, 255), randomInt(1, 255), randomInt(1, 255)].join('.'), 0);
  }
  server.once('close', () => second.close());
  return { ...place, name: `quorate-${randomBytes(8).toString('hex')}.localhost` };
}
