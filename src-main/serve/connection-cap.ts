import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';

/**
 * The cap on the audience's WebSockets, and on HTTP connections. Each takes a file descriptor, so a large audience could
 * otherwise leave the engine without any. The presenter's WebSockets never count.
 */
export const MAX_CONNECTIONS = 400;

/** Closes the oldest HTTP connection above the cap. Refusing the newest one instead could lock out the presenter. */
export function capHttpConnections(server: Server): void {
  const open = new Set<Socket>();
  server.on('connection', (socket: Socket) => {
    open.add(socket);
    socket.once('close', () => open.delete(socket));
    const [oldest] = open;
    if (oldest && open.size > MAX_CONNECTIONS) open.delete(oldest.destroy());
  });
  server.on('upgrade', ({ socket }: IncomingMessage) => open.delete(socket));
}
