import { Http2SubchannelCall } from '@grpc/grpc-js/build/src/subchannel-call';
import { Http2SubchannelConnector } from '@grpc/grpc-js/build/src/transport';
import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import { refuseRenegotiation } from '../../tls/renegotiation';
import { copySmallPieces, dropUnreadHeaders } from './received';
import { whileUndelivered } from './undelivered';
import { whileUploading } from './uploads';

/** The option of a channel that holds a function to call with the size of each part of an answer, and of a long request that is on its way. */
export const ON_DATA = 'quorate.on_data';
/** The option of a channel that holds a function to call with each of its sessions. */
export const ON_SESSION = 'quorate.on_session';

/** Prepares each HTTP/2 session that gRPC opens, before its first call. */
export function prepareSessions(): void {
  closeEndedStreams();
  deferResets();
  const connector = Http2SubchannelConnector.prototype;
  const connect = Reflect.get(connector, 'connect');
  const create = Reflect.get(connector, 'createSession') as (...from: unknown[]) => Promise<object>;
  Reflect.set(
    connector,
    'createSession',
    async function (this: object, made: { socket: Socket }, ...to: unknown[]) {
      refuseRenegotiation(made.socket);
      closeAfterEnd(made.socket);
      const transport = await create.call(this, made, ...to);
      const session = Reflect.get(transport, 'session') as ClientHttp2Session;
      closeWith(session, made.socket);
      deferDestroy(session);
      return transport;
    },
  );
  connector.connect = async function (address, secure, options) {
    let tcp: Socket | undefined;
    const noting = Object.create(secure) as typeof secure;
    noting.connect = (socket: Socket) => secure.connect((tcp = socket));
    const transport = await connect.call(this, address, noting, options);
    const session = Reflect.get(transport, 'session') as ClientHttp2Session;
    refuseUnasked(session);
    const widenWindow = windowWidener(session);
    if (ON_SESSION in options) (options[ON_SESSION] as (session: ClientHttp2Session) => void)(session);
    const answerPing = pingAnswerer(session);
    const moved = (bytes: number) => {
      answerPing();
      if (ON_DATA in options) (options[ON_DATA] as (bytes: number) => void)(bytes);
    };
    onStream(session, (stream) => {
      dropUnreadHeaders(stream);
      copySmallPieces(stream);
      stream.on('data', widenWindow).on('data', ({ length }: Buffer) => moved(length));
      whileUploading(session, stream, moved);
    });
    if (tcp) onStream(session, whileUndelivered(tcp, moved));
    return transport;
  };
}

/** How long a server may take to close a connection that has ended. Milliseconds. */
export const CLOSING_MS = 1000;

function closeSoon(ended: Socket | ClientHttp2Stream): NodeJS.Timeout {
  return setTimeout(() => ended.destroy(), CLOSING_MS).unref();
}

/**
 * Closes a socket soon after its session has ended it, which it does after the last call. Node waits for the server to close it,
 * so a server that sends each connection away and closes none would use up the process's file descriptors. After a TLS alert,
 * such as for a refused client certificate, Node 20 does not even end the socket.
 */
function closeAfterEnd(socket: Socket): void {
  const end = socket.end.bind(socket) as (...last: unknown[]) => Socket;
  socket.once('error', () => closeSoon(socket));
  socket.end = (...last: unknown[]) => {
    closeSoon(socket);
    return end(...last);
  };
}

/** A destroyed session ends its socket only after its last write, which never ends when the server has stopped reading. */
function closeWith(session: ClientHttp2Session, socket: Socket): void {
  const destroy = session.destroy.bind(session);
  session.destroy = (...why) => {
    closeSoon(socket);
    destroy(...why);
  };
}

/**
 * Closes a stream soon after its call has ended. gRPC first lets it send the rest of its request, so a server that takes no more data
 * would keep each stream open for ever, and its connection too.
 */
function closeEndedStreams(): void {
  const call = Http2SubchannelCall.prototype;
  const end = Reflect.get(call, 'outputStatus') as () => void;
  Reflect.set(call, 'outputStatus', function (this: object) {
    const isFirst = Reflect.get(this, 'statusOutput') === false;
    end.call(this);
    const stream = Reflect.get(this, 'http2Stream') as ClientHttp2Stream;
    if (!isFirst || stream.destroyed) return;
    const timer = closeSoon(stream);
    stream.once('close', () => clearTimeout(timer));
  });
}

/**
 * Resets the stream of a cancelled call in an immediate; the caller still gets the status at once. Node runs events, ticks and promises
 * while nghttp2 is reading. A reset at that moment makes nghttp2 send, which can free the stream that it is reading. The process then
 * crashes or fills the memory (nodejs/node#64113).
 */
function deferResets(): void {
  const call = Http2SubchannelCall.prototype;
  const end = Reflect.get(call, 'destroyHttp2Stream') as () => void;
  Reflect.set(call, 'destroyHttp2Stream', function (this: object) {
    // A call that the server has ended needs no reset.
    if (Reflect.get(this, 'serverEndedCall') === true) end.call(this);
    else setImmediate(() => end.call(this));
  });
}

/** Destroying a session resets its streams, so it waits for an immediate, too. Only the first reason counts. */
function deferDestroy(session: ClientHttp2Session): void {
  const destroy = session.destroy.bind(session);
  let due: NodeJS.Immediate | undefined;
  session.destroy = (...why) => {
    due ??= setImmediate(() => destroy(...why));
  };
}

/** A proxy may name the origins that it serves (RFC 8336), in a frame or a few. Node keeps all of them. */
const MOST_ORIGIN_FRAMES = 16;

/**
 * Ends a connection whose server pushes streams or sends informational headers. No etcd does, and gRPC limits
 * neither: pushed streams fill the memory, and each of them fails on its own when the connection ends; headers without end
 * keep the event loop from everything else. A server that goes on naming origins loses its connection, too.
 */
function refuseUnasked(session: ClientHttp2Session): void {
  const end = () => session.destroy();
  session.on('stream', (pushed) => {
    // Without a listener, the end of the connection would be an uncaught error for each of them.
    pushed.on('error', () => undefined);
    end();
  });
  let originFrames = 0;
  session.on('origin', () => {
    if (++originFrames > MOST_ORIGIN_FRAMES) end();
  });
  onStream(session, (stream) => stream.once('headers', end));
}

/** How much a server may send ahead: by HTTP/2's default, and at most. Bytes. */
const FIRST_WINDOW = 65_535;
export const WIDEST_WINDOW = 2 * 2 ** 20;
/** A window holds no more than its link carried in this time, since pings and other calls wait behind it. Milliseconds. */
const QUEUE_MS = 1000;

/**
 * Doubles the flow-control window of a connection whenever the link proves fast enough. gRPC for Node stays at 64 kB, which is
 * 1.3 MB a second at a round trip of 50 ms, and which stops the server whenever the event loop is busy.
 */
function windowWidener(session: ClientHttp2Session): (data: Buffer) => void {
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

type Pong = (error: Error | null, duration: number, payload: Buffer) => void;

/**
 * Lets data that moves count as the answer to a ping. gRPC ends a connection whose ping takes 5 s, but at 10 kB a second
 * a ping waits longer than that behind the first window alone.
 */
function pingAnswerer(session: ClientHttp2Session): () => void {
  const ping = session.ping.bind(session);
  let waiting: Pong | null = null;
  const answer: Pong = (...told) => {
    const pong = waiting;
    waiting = null;
    pong?.(...told);
  };
  // gRPC sends no payload, and waits for one ping at a time.
  session.ping = (pong: unknown) => {
    waiting = pong as Pong;
    return ping(answer);
  };
  const none = Buffer.alloc(0);
  return () => answer(null, 0, none);
}

/** Calls `prepare` with the stream of each call, before gRPC gets it. */
export function onStream(session: ClientHttp2Session, prepare: (stream: ClientHttp2Stream) => unknown): void {
  const request = session.request.bind(session);
  session.request = (...asked) => {
    const stream = request(...asked);
    prepare(stream);
    return stream;
  };
}
