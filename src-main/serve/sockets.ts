import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { RPCHandler } from '@orpc/server/ws';
import { greetingOf, SOCKET_PROTOCOL } from '@shared/session-key';
import {
  announcementOf,
  LONG_MESSAGE_BYTES,
  MAX_MESSAGE_BYTES,
  MOST_TRAVEL_MS,
  travelMs,
} from '@shared/socket';
import { type ServerOptions, type WebSocket, WebSocketServer } from 'ws';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Log } from '../base/log';
import type { ServedRouter } from '../areas';
import type { Access } from './access';
import { audienceGate } from './audience-message';
import { Receipts } from './receipts';
import type { Refusals } from './refusals';
import { MOST_GUESTS } from './strangers';
import { heldBack } from './unanswered';
import { callContext } from '../rpc/open-streams';
import { wire } from '../rpc/wire';

/** A page that vanished silently is noticed after at most two of these, once its long messages have had their time. Milliseconds. */
const PING_EVERY_MS = 15_000;

/** Whoever was refused may read the answer for this long. Milliseconds. */
const CLOSE_MS = 1000;

/** A request of the audience, and the answers that one of them has not read, at most. Bytes. */
const [AUDIENCE_REQUEST, AUDIENCE_UNREAD] = [4096, 2 ** 20];

/** Fragments of such a request, at most. All that have arrived are read in one turn, empty ones too. */
const AUDIENCE_FRAGMENTS = 16;

/** Also counts sockets that have closed, because each stays in memory until all its frames are read. */
const AUDIENCE_SOCKETS = MOST_GUESTS + 50;

/** Serves the contract on the WebSocket at '/rpc', to our pages with a key. */
export function serveSockets(
  server: Server,
  router: ServedRouter,
  {
    access,
    refusals,
    log,
  }: {
    access: Pick<Access, 'refusedUpgrade' | 'isAudience' | 'audienceLink' | 'countersign'>;
    refusals: Refusals;
    log: Log;
  },
): Disposable {
  const store = new DisposableStore();
  const taking = (limits: Pick<ServerOptions, 'maxPayload' | 'maxFragments'>) =>
    new WebSocketServer({
      noServer: true,
      ...limits,
      // One message a turn; otherwise an abort that is read together with its request would be handled first,
      // and lost.
      allowSynchronousEvents: false,
      // The other protocol that a page offers is its key, which no answer repeats.
      handleProtocols: (offered) => offered.has(SOCKET_PROTOCOL) && SOCKET_PROTOCOL,
    });
  const presenters = taking({ maxPayload: MAX_MESSAGE_BYTES });
  const audience = taking({ maxPayload: AUDIENCE_REQUEST, maxFragments: AUDIENCE_FRAGMENTS });
  const handler = new RPCHandler(router, wire);

  const accept = (socket: WebSocket, request: IncomingMessage) => {
    const isAudience = access.isAudience(request);
    socket.on('error', (error) => {
      if (isAudience) refusals.add('audience-message');
      else log.warn('a connection failed', { reason: error.message });
    });
    if (!isAudience) socket.send(greetingOf(access.countersign));
    const receipts = new Receipts(socket);
    let isSilent = false;
    let heardAt = performance.now();
    /** Until when a ping may wait behind long messages. */
    let busyUntil = 0;
    const beat = setInterval(() => {
      if (isSilent && performance.now() > busyUntil) socket.terminate();
      isSilent = true;
      receipts.ping();
    }, PING_EVERY_MS);
    socket.once('close', () => clearInterval(beat));
    // Any bytes count, because a pong waits behind a long request.
    request.socket.on('data', () => {
      isSilent = false;
      heardAt = performance.now();
    });
    const served = heldBack(socket, isAudience ? audienceGate(socket) : (_, serve) => serve());
    const dropIfDeaf = () => {
      if (isAudience && socket.bufferedAmount > AUDIENCE_UNREAD) socket.terminate();
    };
    socket.on('ping', dropIfDeaf);
    const send = (data: Parameters<WebSocket['send']>[0]) => {
      dropIfDeaf();
      const bytes = typeof data === 'string' ? Buffer.byteLength(data) : 0;
      if (bytes > LONG_MESSAGE_BYTES) {
        const arrivesBy = Math.max(performance.now(), busyUntil) + travelMs(bytes);
        // A stream of long messages must not keep a page that is gone.
        busyUntil = Math.min(arrivesBy, heardAt + MOST_TRAVEL_MS);
        served.send(announcementOf(bytes));
      }
      served.send(data);
      receipts.add(bytes);
    };
    void handler.upgrade(
      { ...served, send },
      callContext({ isAudience, audienceLink: access.audienceLink, receipts }),
    );
  };
  const upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    const refusal = access.refusedUpgrade(request);
    const path = request.url?.split('?', 1)[0];
    if (refusal !== null || path !== '/rpc') {
      refusals.add(path !== '/rpc' ? 'not-here' : (refusal ?? ''));
      refuse(socket, path !== '/rpc' ? 404 : refusal === 'no-session' ? 401 : 403);
      return;
    }
    if (!access.isAudience(request)) presenters.handleUpgrade(request, socket, head, accept);
    else if (audience.clients.size < AUDIENCE_SOCKETS) audience.handleUpgrade(request, socket, head, accept);
    else refuse(socket, 503);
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
