import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/**
 * Requests of one connection that wait for their answers, at most. A browser sends one at a time, and four of the
 * largest size fit into one read.
 */
export const MOST_UNANSWERED = 2;

/**
 * Ends a connection that pipelines requests or sends a chunked body. Our pages do neither, and Node parses both without
 * yielding, so any local user could block the engine for seconds. The server needs `requireHostHeader: false`, or requests
 * without a Host would bypass this; `Access` still refuses them.
 */
export function refuseFloods(server: Server): void {
  // Node 20 hides the headers after the first thousand, but obeys them. Their size stays limited.
  server.maxHeadersCount = 0;
  const unanswered = new WeakMap<Socket, Set<ServerResponse>>();
  server.on('request', ({ socket, headers }, response) => {
    const waiting = unanswered.get(socket) ?? new Set();
    unanswered.set(socket, waiting.add(response));
    response.once('finish', () => waiting.delete(response));
    if (waiting.size > MOST_UNANSWERED || 'transfer-encoding' in headers) end(socket);
  });
  // Node 26 parses the body of an upgrade, too.
  server.on('upgrade', ({ socket, headers }: IncomingMessage) => {
    if ('transfer-encoding' in headers) end(socket);
  });
  server.on('checkExpectation', ({ socket }: IncomingMessage) => end(socket));
}

/** Node parses all that it has read, even for a socket that is destroyed: up to 3,600 requests. The parser is not a public API. */
function end(socket: Socket): void {
  socket.destroy();
  // 2 tells the parser that no more HTTP follows, as after an upgrade.
  Reflect.set(Object(Reflect.get(socket, 'parser')), 'onIncoming', () => 2);
}
