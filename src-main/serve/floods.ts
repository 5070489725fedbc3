import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/** Requests of one connection that wait for their answers, at most. A browser sends one at a time. */
export const MOST_UNANSWERED = 16;

/**
 * Ends a connection that sends what no page of ours does, and what Node reads without a rest: requests ahead of their answers,
 * or a body in chunks. Any user of the machine could hold the engine for seconds with them. The server must pass on requests
 * without a Host, too (`requireHostHeader`).
 */
export function refuseFloods(server: Server): void {
  const unanswered = new WeakMap<Socket, Set<ServerResponse>>();
  server.on('request', ({ socket, headers }, response) => {
    const waiting = unanswered.get(socket) ?? new Set();
    unanswered.set(socket, waiting.add(response));
    response.once('finish', () => waiting.delete(response));
    if (waiting.size > MOST_UNANSWERED || 'transfer-encoding' in headers) end(socket);
  });
  server.on('checkExpectation', ({ socket }: IncomingMessage) => end(socket));
}

/** Node parses all that it has read, even for a socket that is destroyed: up to 3,600 requests. Its parser is not published. */
function end(socket: Socket): void {
  socket.destroy();
  // 2 tells the parser that no more HTTP follows, as after an upgrade.
  Reflect.set(Object(Reflect.get(socket, 'parser')), 'onIncoming', () => 2);
}
