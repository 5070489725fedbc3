import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, type MockInstance, onTestFinished, vi } from 'vitest';
import { until } from '../../test/support/until';
import type { ServedRouter } from '../areas';
import { silentLog } from '../base/log';
import { MOST_UNANSWERED } from './floods';
import { type ServerOptions, startServer } from './server';
import { MOST_GUESTS, MOST_STRANGERS } from './strangers';

/** Starts a server whose procedures are never called. */
function serve(site: ServerOptions['site'] = new Map()) {
  const router = {} as unknown as ServedRouter;
  return startServer({ router, site, host: '127.0.0.1', port: 0, log: silentLog });
}

it('whoever opens connections without end keeps so many, and keeps no page out', async () => {
  const server = await serve();
  let dropped = 0;
  const sockets = Array.from({ length: MOST_STRANGERS + 500 }, () =>
    connect(server.port, '127.0.0.1')
      .on('error', () => undefined)
      .once('close', () => dropped++),
  );
  try {
    await until('the others are dropped', () => dropped >= 500);
    expect(dropped).toBe(500);
    const page = await fetch(server.url);
    expect(page.headers.get('set-cookie')).toContain('quorate_');
    expect(dropped).toBe(501);
  } finally {
    for (const socket of sockets) socket.destroy();
    await server.dispose();
  }
});

it('connections with only the cookie leave half of the places to the audience', async () => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  const [cookie = ''] = (await fetch(server.url)).headers.get('set-cookie')?.split(';') ?? [];
  const request = `HEAD / HTTP/1.1\r\nHost: ${new URL(server.url).host}\r\nCookie: ${cookie}\r\n\r\n`;
  let dropped = 0;
  for (let count = 0; count < MOST_GUESTS; count++) {
    const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
    onTestFinished(() => void socket.destroy());
    socket.once('close', () => dropped++).write(request);
    await once(socket, 'data');
  }
  // Waiting for the last few would also see idle connections time out.
  expect(dropped).toBeGreaterThan(MOST_GUESTS / 2 - 10);
});

it('a query is not decoded, because invalid escapes are slow', async () => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  const cookieFrom = async (url: string) => (await fetch(url)).headers.get('set-cookie');
  expect(await cookieFrom(server.url.replace('?', '?%e0&'))).toContain('quorate_');
  expect(await cookieFrom(server.url.replace('?token', '?%74oken'))).toBeNull();
});

it('a browser that another server has filled with cookies is told what to do', async () => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  const page = await fetch(server.url, { headers: { cookie: `a=${'b'.repeat(200_000)}` } });
  expect(page.status).toBe(431);
  expect(await page.text()).toContain('Delete the cookies');
});

it('whoever asks for a file again and again, and reads no answer, takes no memory for each', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-site-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'large.js');
  await writeFile(file, Buffer.alloc(2 ** 20));
  const site = new Map([['/large.js', { file, type: 'text/javascript', hashed: true }]]);
  const server = await serve(site);
  onTestFinished(() => server.dispose());
  const { host, origin } = new URL(server.url);
  const [cookie = ''] = (await fetch(server.url)).headers.get('set-cookie')?.split(';') ?? [];
  const before = process.memoryUsage().arrayBuffers;
  const request = `GET /large.js HTTP/1.1\r\nHost: ${host}\r\nCookie: ${cookie}\r\n\r\n`;
  for (let count = 0; count < 20; count++) {
    const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
    onTestFinished(() => void socket.destroy());
    socket.write(request.repeat(MOST_UNANSWERED));
    await once(socket, 'readable');
  }
  // It is answered after those before it.
  await (await fetch(`${origin}/large.js`, { headers: { cookie } })).arrayBuffer();
  expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(50 * 2 ** 20);
});

it.each([
  ['requests without waiting for answers', 'GET / HTTP/1.1\r\nHost: a\r\n\r\n'.repeat(1000)],
  [
    'such requests with long headers',
    `GET / HTTP/1.1\r\nHost: a\r\nCookie: ${'a;'.repeat(7500)}\r\n\r\n`.repeat(100),
  ],
  [
    'such requests that fill a read each',
    `GET / HTTP/1.1\r\nHost: a\r\na:${' '.repeat(65_000)}b\r\n\r\n`.repeat(30),
  ],
  ['such requests without a host', 'GET / HTTP/1.1\r\n\r\n'.repeat(1000)],
  ['such requests with an expectation', 'GET / HTTP/1.1\r\nHost: a\r\nExpect: a\r\n\r\n'.repeat(1000)],
])('whoever sends %s loses the connection before the rest is read', async (_what, text) => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  let read = 0;
  const count = () => read++;
  subscribe('http.server.request.start', count);
  onTestFinished(() => void unsubscribe('http.server.request.start', count));
  const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  socket.resume().write(text);
  await until('the connection is closed', () => socket.closed);
  expect(read).toBeLessThanOrEqual(MOST_UNANSWERED + 1);
});

it.each([
  ['a request', ''],
  ['a request with many headers', 'a:b\r\n'.repeat(2100)],
  ['an upgrade', 'Connection: Upgrade\r\nUpgrade: websocket\r\n'],
])('whoever sends %s in chunks loses the connection without an answer', async (_, headers) => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  socket
    .resume()
    .write(`GET / HTTP/1.1\r\nHost: a\r\n${headers}Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n`);
  await until('the connection is closed', () => socket.closed);
  expect(socket.bytesRead).toBe(0);
});

it('no chunk of a body is parsed', async () => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  const pushes: MockInstance[] = [];
  const spy = (start: unknown) =>
    pushes.push(vi.spyOn((start as { request: IncomingMessage }).request, 'push'));
  subscribe('http.server.request.start', spy);
  onTestFinished(() => void unsubscribe('http.server.request.start', spy));
  const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  socket
    .resume()
    .write(`GET / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n${'1\r\na\r\n'.repeat(1000)}`);
  await until('the connection is closed', () => socket.closed);
  expect(pushes.map(({ mock }) => mock.calls.filter(([chunk]) => chunk !== null).length)).toEqual([0]);
});

it.each([
  ['a body', 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 99999999999\r\n\r\n'],
  ['thousands of headers', `GET / HTTP/1.1\r\nHost: a\r\n${'a:\r\n'.repeat(16_000)}\r\n`],
  ['endless empty lines', '\r\n'.repeat(2 ** 20)],
  ['endless blanks', 'GET'.padEnd(2 ** 21)],
])('whoever sends %s loses the connection without an answer', async (_, text) => {
  const server = await serve();
  onTestFinished(() => server.dispose());
  const socket = connect(server.port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void socket.destroy());
  socket.resume().write(text);
  await until('the connection is closed', () => socket.closed);
  expect(socket.bytesRead).toBe(0);
});
