import type { BackoffTimeout } from '@grpc/grpc-js/build/src/backoff-timeout';
import { Subchannel } from '@grpc/grpc-js/build/src/subchannel';
import { Http2SubchannelConnector } from '@grpc/grpc-js/build/src/transport';
import { subscribe } from 'node:diagnostics_channel';
import { type ClientRequest, globalAgent } from 'node:http';
import type { Socket } from 'node:net';

/** The option of a channel that says how long a dial may take. Milliseconds. */
export const DIAL_MS = 'quorate.dial_ms';

/**
 * Makes a dial fail that takes longer than its channel allows. gRPC itself waits for ever, and does not dial again meanwhile: a
 * machine that hangs still takes connections, and after its reset it neither answers nor closes them.
 */
export function limitDials(): void {
  const connector = Http2SubchannelConnector.prototype;
  const connect = Reflect.get(connector, 'connect');
  const open = Reflect.get(connector, 'tcpConnect') as (...to: unknown[]) => Promise<Socket>;
  const limits = new WeakMap<object, AbortSignal>();
  Reflect.set(connector, 'tcpConnect', async function (this: object, ...to: unknown[]) {
    const limit = limits.get(this);
    const socket = await open.apply(this, to);
    const end = () => void socket.destroy();
    if (limit?.aborted) end();
    limit?.addEventListener('abort', end);
    return socket;
  });
  connector.connect = async function (...to) {
    const [, , options] = to;
    if (!(DIAL_MS in options)) return connect.apply(this, to);
    const limit = new AbortController();
    limits.set(this, limit.signal);
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
      const end = () => {
        limit.abort();
        // The only requests of this agent are those to a proxy, whose sockets gRPC does not hand out.
        if ('grpc.http_connect_target' in options) globalAgent.destroy();
        reject(new Error('ETIMEDOUT'));
      };
      timer = setTimeout(end, Number(options[DIAL_MS])).unref();
    });
    try {
      return await Promise.race([connect.apply(this, to), late]);
    } finally {
      clearTimeout(timer);
    }
  };
}

/**
 * Closes the connection to a proxy that refuses a tunnel. gRPC leaves it open and without listeners: each dial would leak a socket,
 * and its reset would be an uncaught error.
 */
export function closeRefusedTunnels(): void {
  subscribe('http.client.request.start', (message) => {
    const { request } = message as { request: ClientRequest };
    if (request.method !== 'CONNECT') return;
    request.once('connect', ({ statusCode }, socket) => {
      if (statusCode !== 200) socket.destroy();
    });
  });
}

/** Stops the backoff timer of a dial when its channel is closed. gRPC lets it run, and ours would hold 12 kB for a day. */
export function freeFailedDials(): void {
  const unref = Reflect.get(Subchannel.prototype, 'unref');
  Subchannel.prototype.unref = function () {
    unref.call(this);
    if (Reflect.get(this, 'refcount') === 0) (Reflect.get(this, 'backoffTimeout') as BackoffTimeout).stop();
  };
}
