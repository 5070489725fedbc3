import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { RPCHandler } from '@orpc/server/websocket';
import { greetingOf, SOCKET_PROTOCOL } from '@shared/session-key';
import {
  announcementOf,
  LONG_MESSAGE_BYTES,
  MAX_MESSAGE_BYTES,
  MAX_TRAVEL_MS,
  travelMs,
} from '@shared/socket';
import { type WebSocket, WebSocketServer } from 'ws';
import { errorText } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Log } from '../base/log';
import type { ServedRouter } from '../areas';
import type { Access } from './access';
import { MAX_CONNECTIONS } from './connection-cap';
import { DeliveryTracker } from './delivery-tracker';
import type { Downloads } from './downloads';
import { RequestBackpressure } from './backpressure';
import { callContext } from '../rpc/open-streams';
import { wire } from '../rpc/wire';

/** A page that vanished silently is noticed after at most two of these, once its long messages have had their time. Milliseconds. */
const PING_EVERY_MS = 15_000;

/** A refused client may read the answer for this long. Milliseconds. */
const CLOSE_MS = 1000;

/** The audience's calls carry only a few IDs. A longer message closes the socket. */
const MAX_AUDIENCE_MESSAGE_BYTES = 4096;

/** Serves the contract on the WebSocket at '/rpc', to our pages with a key. */
export function serveSockets(
  server: Server,
  router: ServedRouter | Promise<ServedRouter>,
  {
    access,
    downloads,
    log,
  }: {
    access: Pick<Access, 'refusedUpgrade' | 'isAudience' | 'audienceUrl' | 'countersign'>;
    downloads?: Pick<Downloads, 'offer'>;
    log: Log;
  },
): Disposable {
  const store = new DisposableStore();
  const taking = (maxPayload: number) =>
    new WebSocketServer({
      noServer: true,
      maxPayload,
      // One message a turn; otherwise an abort that is read together with its request would be handled first,
      // and lost.
      allowSynchronousEvents: false,
      // The other protocol that a page offers is its key, which no answer repeats.
      handleProtocols: (offered) => offered.has(SOCKET_PROTOCOL) && SOCKET_PROTOCOL,
    });
  const presenters = taking(MAX_MESSAGE_BYTES);
  const audience = taking(MAX_AUDIENCE_MESSAGE_BYTES);
  const handling = Promise.resolve(router).then((served) => new RPCHandler(served, wire));
  handling.catch(() => undefined);

  const acceptFor = (handler: Awaited<typeof handling>) => (socket: WebSocket, request: IncomingMessage) => {
    const isAudience = access.isAudience(request);
    socket.on('error', (error) => log.warn('a connection failed', { reason: error.message }));
    if (!isAudience) socket.send(greetingOf(access.countersign));
    const delivery = new DeliveryTracker(socket);
    const options = callContext({
      isAudience,
      audienceUrl: access.audienceUrl,
      delivery,
      ...(downloads && { downloads }),
    });
    // The library only sends on this. Its own listener would print a malformed message on the terminal, unescaped.
    const peer = { send: keepAlive(socket, request.socket, delivery), addEventListener: () => undefined };
    const unanswered = new RequestBackpressure(socket);
    socket.binaryType = 'arraybuffer';
    socket.addEventListener('message', (event) => {
      const data = event.data as string | ArrayBuffer;
      const size = typeof data === 'string' ? data.length : data.byteLength;
      unanswered
        .during(size, () => handler.message(peer, data, options))
        .catch((error: unknown) => log.warn('a message could not be handled', { reason: errorText(error) }));
    });
    // The library ends only the calls that it has decoded, and the last one can arrive in the same turn as the close.
    socket.once('close', () => setImmediate(() => handler.close(peer)));
  };
  const upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    const refusal = access.refusedUpgrade(request);
    const path = request.url?.split('?', 1)[0];
    if (refusal !== null || path !== '/rpc') {
      log.warn('a request was refused', { reason: path !== '/rpc' ? 'not-here' : refusal });
      refuse(socket, path !== '/rpc' ? 404 : refusal === 'no-session' ? 401 : 403);
      return;
    }
    // Nothing else listens for errors until the socket is upgraded.
    const end = () => socket.destroy();
    socket.on('error', end);
    handling.then(acceptFor).then((accept) => {
      if (!access.isAudience(request)) presenters.handleUpgrade(request, socket, head, accept);
      else if (audience.clients.size < MAX_CONNECTIONS) audience.handleUpgrade(request, socket, head, accept);
      else refuse(socket, 503);
    }, end);
  };
  server.on('upgrade', upgrade);
  store.defer(() => void server.off('upgrade', upgrade));

  store.defer(() => {
    for (const socket of [...presenters.clients, ...audience.clients]) socket.terminate();
    presenters.close();
    audience.close();
  });
  return store;
}

/**
 * Pings the page, and closes its socket when it stays silent. Returns the function to send with: it announces long messages,
 * and gives them time to cross a slow link.
 */
function keepAlive(socket: WebSocket, connection: Duplex, delivery: DeliveryTracker) {
  let isSilent = false;
  let heardAt = performance.now();
  /** Until when a ping may wait behind long messages. */
  let busyUntil = 0;
  const beat = setInterval(() => {
    if (isSilent && performance.now() > busyUntil) socket.terminate();
    isSilent = true;
    delivery.ping();
  }, PING_EVERY_MS);
  socket.once('close', () => clearInterval(beat));
  // Any bytes count, because a pong waits behind a long request.
  connection.on('data', () => {
    isSilent = false;
    heardAt = performance.now();
  });
  return (data: Parameters<WebSocket['send']>[0]): void => {
    const bytes = typeof data === 'string' ? Buffer.byteLength(data) : 0;
    if (bytes > LONG_MESSAGE_BYTES) {
      const arrivesBy = Math.max(performance.now(), busyUntil) + travelMs(bytes);
      // A stream of long messages must not keep a page that is gone.
      busyUntil = Math.min(arrivesBy, heardAt + MAX_TRAVEL_MS);
      socket.send(announcementOf(bytes));
    }
    socket.send(data);
    delivery.add(bytes);
  };
}

const reasons: Readonly<Record<number, string>> = {
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  503: 'Service Unavailable',
};

/** Answers, and closes the connection even when the other side does not. */
function refuse(socket: Duplex, status: number): void {
  socket.on('error', () => undefined);
  const late = setTimeout(() => socket.destroy(), CLOSE_MS);
  socket.once('close', () => clearTimeout(late));
  socket.resume();
  socket.end(`HTTP/1.1 ${status} ${reasons[status] ?? ''}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}
