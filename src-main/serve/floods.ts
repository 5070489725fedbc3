import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

/**
 * Requests of one connection that wait for their answers, at most. A browser sends one at a time, and four of the
 * largest size fit into one read.
 */
export const MOST_UNANSWERED = 2;

/** A browser sends about 20. Node's limit in bytes lets 16,000 empty ones pass, which take 3 ms. */
const MOST_HEADERS = 100;

/** What a connection may send without completing a request, and how often that is checked. Cookies alone can have 700 kB. */
const HEAD = { bytes: 2 ** 20, everyMs: 100 };

/**
 * Ends a connection that pipelines requests, or sends a body or many headers. Our pages do not, and Node parses all that without
 * yielding, so any local user could block the engine for seconds. The server needs `requireHostHeader: false`, or requests
 * without a Host would bypass this; `Access` still refuses them.
 */
export function refuseFloods(server: Server): void {
  // Node 20 hides the headers after the first thousand, but obeys them. Their size stays limited.
  server.maxHeadersCount = 0;
  const unanswered = new WeakMap<Socket, Set<ServerResponse>>();
  server.on('request', (request, response) => {
    const { socket } = request;
    const waiting = unanswered.get(socket) ?? new Set();
    unanswered.set(socket, waiting.add(response));
    // It counts until this turn of the event loop ends, because Node reads a socket up to 32 times in one turn.
    response.once('finish', () => setImmediate(() => waiting.delete(response)));
    if (waiting.size > MOST_UNANSWERED || isTooMuch(request)) socket.destroy();
  });
  // Node 26 parses the body of an upgrade, too.
  server.on('upgrade', (request: IncomingMessage) => {
    if (isTooMuch(request)) request.socket.destroy();
  });
  server.on('checkExpectation', ({ socket }: IncomingMessage) => socket.destroy());
  server.on('connection', stopParsingInTime);
  limitHeads(server);
}

function isTooMuch({ headers, rawHeaders }: IncomingMessage): boolean {
  if (rawHeaders.length > 2 * MOST_HEADERS) return true;
  return 'transfer-encoding' in headers || Number(headers['content-length']) > 0;
}

/** Node's limit on headers does not count blanks and empty lines, and its parser skips them silently. */
function limitHeads(server: Server): void {
  const heads = new WeakMap<Socket, { from: number; readonly timer: NodeJS.Timeout }>();
  server.on('connection', (socket: Socket) => {
    const check = (): void => {
      if (socket.bytesRead - head.from > HEAD.bytes) socket.destroy();
    };
    const head = { from: 0, timer: setInterval(check, HEAD.everyMs).unref() };
    heads.set(socket, head);
    socket.once('close', () => clearInterval(head.timer));
  });
  server.on('request', ({ socket }) => {
    const head = heads.get(socket);
    if (head) head.from = socket.bytesRead;
  });
  server.on('upgrade', ({ socket }: IncomingMessage) => clearInterval(heads.get(socket)?.timer));
}

/** Tells the parser that no more HTTP follows, as after an upgrade. */
const STOP = 2;

/**
 * Node parses all that it has read, even for a socket that is destroyed: up to 3,600 requests, or 10,000 chunks of a body. The
 * parser is not a public API.
 */
function stopParsingInTime(socket: Socket): void {
  const parser = Object(Reflect.get(socket, 'parser')) as {
    onIncoming?: (request: IncomingMessage, keepsAlive: boolean) => number;
  };
  const { onIncoming } = parser;
  if (!onIncoming) return;
  parser.onIncoming = (request, keepsAlive) => {
    const verdict = onIncoming(request, keepsAlive);
    return socket.destroyed || isTooMuch(request) ? STOP : verdict;
  };
}
