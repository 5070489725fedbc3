/**
 * Every change that Quorate makes to grpc-js. They reach into its private members, so its version is pinned, and
 * `test/integration/etcd/grpc-patches.test.ts` has a test for each. They change only grpc-js's own classes, and the
 * sessions and sockets that it opens. Node's modules stay as they are.
 */
import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import { type ChannelCredentials, type ChannelOptions, experimental } from '@grpc/grpc-js';
import type { BackoffTimeout } from '@grpc/grpc-js/build/src/backoff-timeout';
import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import { Subchannel } from '@grpc/grpc-js/build/src/subchannel';
import { Http2SubchannelCall } from '@grpc/grpc-js/build/src/subchannel-call';
import { Http2SubchannelConnector } from '@grpc/grpc-js/build/src/transport';
import { serverNameOf } from '../tls/server-name';
import { addressesOf } from './dials/lookups';
import { windowWidener } from './http2/sessions';
import { whileUndelivered } from './http2/undelivered';
import { whileUploading } from './http2/uploads';

/** Channel option: how long a dial may take. Milliseconds. */
export const DIAL_MS = 'quorate.dial_ms';
/** Channel option: a function that is called with the number of bytes whenever data moves. */
export const ON_DATA = 'quorate.on_data';
/** Channel option: a function that is called with each new HTTP/2 session. */
export const ON_SESSION = 'quorate.on_session';
/** Request header: the size limit for the call's answers, in bytes. etcd ignores it. */
export const MAX_BYTES = 'quorate-most-bytes';
/** How long a server may take to close a connection that has ended. Milliseconds. */
export const CLOSING_MS = 1000;

/** Applies the patches. Call it once, before the first channel is made. */
export function patchGrpc(): void {
  deferResets();
  limitDials();
  freeFailedDials();
  bypassHungLookups();
  joinFrames();
  limitAnswers();
  onSession(({ session, socket, tcp, options }) => {
    closeSocket(session, socket);
    deferDestroy(session);
    followTraffic(session, tcp, options);
  });
}

/**
 * Without this, cancelling a call can crash the engine. Node runs callbacks while nghttp2 is reading, and a reset at that moment
 * can free the stream that is being read (nodejs/node#64113). So the reset waits for an immediate. The caller still gets its status
 * at once.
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

/** Destroying a session resets its streams, so it must wait too: see `deferResets`. Only the first reason counts. */
function deferDestroy(session: ClientHttp2Session): void {
  const destroy = session.destroy.bind(session);
  let due: NodeJS.Immediate | undefined;
  session.destroy = (...why) => {
    due ??= setImmediate(() => destroy(...why));
  };
}

/**
 * Fails a dial after `DIAL_MS`. A machine that hangs still accepts connections, and after its reset it neither answers nor closes
 * them. grpc-js would wait for ever and never dial again.
 */
function limitDials(): void {
  const connector = Http2SubchannelConnector.prototype;
  const connect = Reflect.get(connector, 'connect');
  const limits = new WeakMap<object, AbortSignal>();
  onTcpSocket((owner, socket) => {
    const limit = limits.get(owner);
    if (limit?.aborted) socket.destroy();
    limit?.addEventListener('abort', () => socket.destroy());
  });
  connector.connect = async function (address, secure, options) {
    if (!(DIAL_MS in options)) return connect.call(this, address, secure, options);
    const limit = new AbortController();
    limits.set(this, limit.signal);
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
      const end = () => {
        limit.abort();
        reject(new Error('ETIMEDOUT'));
      };
      timer = setTimeout(end, Number(options[DIAL_MS])).unref();
    });
    try {
      return await Promise.race([connect.call(this, address, secure, options), late]);
    } finally {
      clearTimeout(timer);
    }
  };
}

/**
 * Stops the backoff timer of a failed dial when its channel closes. grpc-js lets it run, so each dial of a node that is down
 * would hold 12 kB for a day.
 */
function freeFailedDials(): void {
  const unref = Reflect.get(Subchannel.prototype, 'unref');
  Subchannel.prototype.unref = function () {
    unref.call(this);
    if (Reflect.get(this, 'refcount') === 0) (Reflect.get(this, 'backoffTimeout') as BackoffTimeout).stop();
  };
}

/** Resolves host names with `addressesOf`, so that names behind a VPN that is down do not delay other endpoints. */
function bypassHungLookups(): void {
  // grpc-js does not export the class of its DNS resolver.
  const resolver = experimental.createResolver({ scheme: 'dns', path: '127.0.0.1' }, () => true, {});
  const prototype = Object.getPrototypeOf(resolver) as object;
  Reflect.set(prototype, 'lookup', async function (this: { readonly port: number }, name: string) {
    const found = await addressesOf(name, { all: true });
    return found.map(({ address }) => ({ host: address, port: this.port }));
  });
}

/** A message begins with a flag and its size. Bytes. */
const HEAD = 5;
/** The decoder's `readState` between two messages. */
const NO_DATA = 0;

/**
 * Copies each frame into its message as it arrives. grpc-js keeps all frames and joins them at the end, which doubles the memory of
 * a large answer and blocks the event loop for most of a second at 200 MB.
 */
function joinFrames(): void {
  const arriving = new WeakMap<StreamDecoder, { readonly bytes: Buffer; filled: number }>();
  const write = Reflect.get(StreamDecoder.prototype, 'write');

  /** Lets grpc-js read the data, and takes over the message that it leaves unfinished. */
  function read(decoder: StreamDecoder, data: Buffer): Buffer[] {
    const messages = write.call(decoder, data);
    const frames = (Reflect.get(decoder, 'readPartialMessage') as Buffer[]).splice(0);
    if (Reflect.get(decoder, 'readMessageRemaining') === 0) return messages;
    const bytes = Buffer.allocUnsafe(HEAD + (Reflect.get(decoder, 'readMessageSize') as number));
    const head = ['readCompressFlag', 'readPartialSize'].map((name) => Reflect.get(decoder, name) as Buffer);
    let filled = 0;
    for (const part of [...head, ...frames]) filled += part.copy(bytes, filled);
    arriving.set(decoder, { bytes, filled });
    return messages;
  }

  StreamDecoder.prototype.write = function (data) {
    const message = arriving.get(this);
    if (!message) return read(this, data);
    const taken = data.copy(message.bytes, message.filled);
    message.filled += taken;
    if (message.filled < message.bytes.length) return [];
    arriving.delete(this);
    Object.assign(this, { readState: NO_DATA, readMessageRemaining: 0 });
    return [message.bytes, ...read(this, data.subarray(taken))];
  };
}

/**
 * Refuses an answer above its call's `MAX_BYTES` at the first bytes, so that a preview does not pull megabytes over a slow link.
 * grpc-js has only one limit for a whole channel, and passes nothing but headers from a call down to its stream.
 */
function limitAnswers(): void {
  const call = Http2SubchannelCall.prototype;
  const start = Reflect.get(call, 'startRead');
  call.startRead = function () {
    const limit = (Reflect.get(this, 'http2Stream') as ClientHttp2Stream).sentHeaders[MAX_BYTES];
    if (limit !== undefined)
      Reflect.set(Reflect.get(this, 'decoder') as StreamDecoder, 'maxReadMessageLength', Number(limit));
    start.call(this);
  };
}

/**
 * Closes a socket soon after its session has ended or failed. Node waits for the server to close it, which a paused node never
 * does, so each new connection would leak a file descriptor. Node 20 also leaves it open after a refused client certificate.
 */
function closeSocket(session: ClientHttp2Session, socket: Socket): void {
  const destroy = session.destroy.bind(session);
  session.destroy = (...why) => {
    closeSoon(socket);
    destroy(...why);
  };
}

function closeSoon(socket: Socket): void {
  setTimeout(() => socket.destroy(), CLOSING_MS).unref();
}

/** Reports the data that moves on a session, so that a slow link is not taken for a dead one. Widens the window of a fast link. */
function followTraffic(session: ClientHttp2Session, tcp: Socket, options: ChannelOptions): void {
  (options[ON_SESSION] as ((session: ClientHttp2Session) => void) | undefined)?.(session);
  const onData = options[ON_DATA] as ((bytes: number) => void) | undefined;
  const answerPing = pingAnswerer(session);
  const moved = (bytes: number) => {
    answerPing();
    onData?.(bytes);
  };
  const widenWindow = windowWidener(session);
  const followUndelivered = whileUndelivered(tcp, moved);
  const request = session.request.bind(session);
  session.request = (...asked) => {
    const stream = request(...asked);
    stream.on('data', widenWindow).on('data', ({ length }: Buffer) => moved(length));
    whileUploading(session, stream, moved);
    followUndelivered(stream);
    return stream;
  };
}

type Pong = (error: Error | null, duration: number, payload: Buffer) => void;

/**
 * Returns a function that answers the pending ping. grpc-js ends a connection whose ping takes 5 s, but at 10 kB a second a ping
 * waits longer than that behind the first window alone.
 */
function pingAnswerer(session: ClientHttp2Session): () => void {
  const ping = session.ping.bind(session);
  let waiting: Pong | null = null;
  const answer: Pong = (...told) => {
    const pong = waiting;
    waiting = null;
    pong?.(...told);
  };
  // grpc-js sends no payload, and waits for one ping at a time.
  session.ping = (pong: unknown) => {
    waiting = pong as Pong;
    return ping(answer);
  };
  const none = Buffer.alloc(0);
  return () => answer(null, 0, none);
}

/** Sends a valid TLS server name: see `serverNameOf`. grpc-js sends even an IP address, and has no option to turn that off. */
export function withValidServerName(secure: ChannelCredentials): ChannelCredentials {
  const create = secure._createSecureConnector.bind(secure);
  secure._createSecureConnector = (...to) => {
    const connector = create(...to);
    const options = Reflect.get(connector, 'connectionOptions') as { servername: string };
    options.servername = serverNameOf(options.servername);
    return connector;
  };
  return secure;
}

/** Calls `listener` with each TCP socket that grpc-js has opened, and with the connector that owns it. */
function onTcpSocket(listener: (owner: object, socket: Socket) => void): void {
  const connector = Http2SubchannelConnector.prototype;
  const open = Reflect.get(connector, 'tcpConnect') as (...to: unknown[]) => Promise<Socket>;
  Reflect.set(connector, 'tcpConnect', async function (this: object, ...to: unknown[]) {
    const socket = await open.apply(this, to);
    listener(this, socket);
    return socket;
  });
}

interface Connection {
  readonly session: ClientHttp2Session;
  /** The session's socket: the TLS socket, or `tcp` itself. */
  readonly socket: Socket;
  readonly tcp: Socket;
  readonly options: ChannelOptions;
}

/** Calls `prepare` with each connection that grpc-js has opened, before its first call. */
function onSession(prepare: (connection: Connection) => void): void {
  const connector = Http2SubchannelConnector.prototype;
  const create = Reflect.get(connector, 'createSession') as (...from: unknown[]) => Promise<object>;
  const sockets = new WeakMap<object, Socket>();
  onTcpSocket((owner, socket) => sockets.set(owner, socket));
  Reflect.set(
    connector,
    'createSession',
    async function (this: object, made: { socket: Socket }, address: unknown, options: ChannelOptions) {
      const { socket } = made;
      const transport = await create.call(this, made, address, options).catch((error: unknown) => {
        closeSoon(socket);
        throw error;
      });
      const session = Reflect.get(transport, 'session') as ClientHttp2Session;
      prepare({ session, socket, tcp: sockets.get(this) ?? socket, options });
      return transport;
    },
  );
}
