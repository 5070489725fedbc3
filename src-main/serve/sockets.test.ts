import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { connect, type Socket } from 'node:net';
import { type Client, createORPCClient } from '@orpc/client';
import { RPCLink } from '@orpc/client/websocket';
import { os, type RouterClient } from '@orpc/server';
import { announcedIn } from '@shared/socket';
import { afterEach, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { DisposableStore } from '../base/lifecycle';
import { LiveValue, pause, SIGNAL_INTERVAL_MS } from '../base/live';
import { silentLog } from '../base/log';
import type { ServedRouter } from '../areas';
import { serveSockets } from './sockets';
import { until } from '../../test/support/until';
import { implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { wire } from '../rpc/wire';

let store = new DisposableStore();
afterEach(async () => {
  await store.dispose();
  store = new DisposableStore();
});

/** Serves the procedures on a port of its own, and opens a socket to them. */
async function served(router: object, { autoPong = true } = {}) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  store.defer(() => void server.close());
  const access = {
    isAudience: () => false,
    audienceUrl: '',
    countersign: '',
    refusedUpgrade: () => null,
  };
  store.add(serveSockets(server, router as unknown as ServedRouter, { access, log: silentLog }));
  const address = server.address();
  const port = typeof address === 'object' ? address?.port : 0;
  const socket = new WebSocket(`ws://127.0.0.1:${port ?? 0}/rpc`, { autoPong });
  store.defer(() => socket.terminate());
  await once(socket, 'message');
  const websocket = socket as unknown as globalThis.WebSocket;
  return { socket, link: new RPCLink({ websocket, ...wire }) };
}

it('a stream whose end comes in one piece with its request is ended', async () => {
  const streams = { begun: 0, open: 0 };
  const stream = os.handler(async function* ({ signal }) {
    streams.begun++;
    streams.open++;
    try {
      yield 'here';
      await new Promise<void>((resolve) => signal?.addEventListener('abort', () => resolve()));
    } finally {
      streams.open--;
    }
  });
  const { socket, link } = await served({ stream });
  const client = createORPCClient<{ stream: Client<object, object, unknown, Error> }>(link);
  // Anything sent from here on leaves in one piece and is read in one.
  const { _socket: wireSocket } = socket as unknown as { _socket: Socket };
  wireSocket.cork();
  const abort = new AbortController();
  const call = client.stream({}, { signal: abort.signal }).catch(() => undefined);
  await new Promise((resolve) => setTimeout(resolve, 50));
  abort.abort();
  await new Promise((resolve) => setTimeout(resolve, 50));
  wireSocket.uncork();
  await call;
  // The answer to a later call comes after everything before it.
  const later = new AbortController();
  await client.stream({}, { signal: later.signal });
  later.abort();
  await expect.poll(() => streams.open).toBe(0);
  expect(streams.begun).toBeGreaterThan(0);
});

it(
  'many large requests at once wait in the page: few of them are in work together',
  { tags: ['long'] },
  async () => {
    let inWork = 0;
    let release: () => void = () => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    const put = os.handler(async () => {
      inWork++;
      await released;
    });
    const { link } = await served({ put });
    const client = createORPCClient<{ put: Client<object, object, unknown, Error> }>(link);
    const value = 'x'.repeat(4 * 2 ** 20);
    const all = Promise.all(Array.from({ length: 12 }, () => client.put({ value })));
    await until('some are in work', () => inWork >= 4);
    await new Promise((resolve) => setTimeout(resolve, 1500));
    expect(inWork).toBeLessThanOrEqual(5);
    release();
    await all;
    expect(inWork).toBe(12);
  },
);

it('a long answer is announced, and the pings behind it get its time', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  store.defer(() => void vi.useRealTimers());
  const get = os.handler(({ input }) => 'x'.repeat(Number(input)));
  const { socket, link } = await served({ get }, { autoPong: false });
  const client = createORPCClient<{ get: Client<object, number, string, Error> }>(link);
  const announced: number[] = [];
  socket.addEventListener('message', ({ data }) => announced.push(announcedIn(data)));
  await client.get(600_000);
  expect(announced.map((bytes) => bytes >= 600_000)).toEqual([true, false]);
  vi.advanceTimersByTime(60_000);
  expect(await client.get(1)).toBe('x');
  vi.advanceTimersByTime(45_000);
  await until('the socket is closed', () => socket.readyState === WebSocket.CLOSED);
});

it('a state that changes faster than the link carries it is skipped, and its last value arrives', async () => {
  const stateOf = (n: number) => {
    const failure = { code: 'FILE_DELETED', data: { path: 'x'.repeat(50_000) } } as const;
    return { alerts: [], failedFiles: [{ path: String(n), failure }] };
  };
  const state = new LiveValue(stateOf(0));
  const alerts = implementer(silentLog).watch.alerts.handler(({ signal }) => serveLive(state, signal));
  const { socket, link } = await served({ alerts });
  const client = createORPCClient<RouterClient<{ alerts: typeof alerts }>>(link);
  const stream = await client.alerts({});
  socket.pause();
  for (let n = 1; n <= 10; n++) {
    state.value = stateOf(n);
    await pause(SIGNAL_INTERVAL_MS);
  }
  socket.resume();
  let count = 0;
  for await (const { failedFiles } of stream) {
    count++;
    if (failedFiles[0]?.path === '10') break;
  }
  // The first one may have arrived before the pause.
  expect([2, 3]).toContain(count);
});

it('refused upgrades are closed although the other side does not, and are logged', async () => {
  const server = createServer();
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  store.defer(() => void server.close());
  const access = {
    isAudience: () => false,
    audienceUrl: '',
    countersign: '',
    refusedUpgrade: () => 'no-session' as const,
  };
  const said: unknown[] = [];
  const log = { ...silentLog, warn: (message: string, fields?: object) => said.push([message, fields]) };
  const router = {} as unknown as ServedRouter;
  const serving = serveSockets(server, router, { access, log });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  const closed = Array.from({ length: 20 }, async () => {
    const socket = connect({ port: address.port, host: '127.0.0.1', allowHalfOpen: true });
    let answer = '';
    socket.on('data', (chunk: Buffer) => (answer += chunk.toString()));
    socket.on('error', () => undefined);
    socket.write('GET /rpc HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n');
    await once(socket, 'end');
    expect(answer).toMatch(/^HTTP\/1\.1 401 /);
    return socket;
  });
  const sockets = await Promise.all(closed);
  await until('the server has closed them all', async () => (await connections(server)) === 0);
  for (const socket of sockets) socket.destroy();
  await serving.dispose();
  expect(said).toEqual(Array(20).fill(['a request was refused', { reason: 'no-session' }]));
});

function connections(server: Server): Promise<number> {
  return new Promise((resolve, reject) => {
    server.getConnections((error, count) => (error ? reject(error) : resolve(count)));
  });
}
