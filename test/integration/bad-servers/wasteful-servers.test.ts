import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createServer as createTlsServer } from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { pause } from '../../../src-main/base/live';
import { status } from '../../../src-main/etcd/calls/maintenance';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { direct } from '../../../src-main/etcd/route';
import { diagnose } from '../../../src-main/etcd/tls/diagnosis';
import { openSecurity, systemTls } from '../../../src-main/etcd/tls/security';
import { isAvoided } from '../../../src-main/etcd/waste';
import { hasV2Keys } from '../../../src-main/keys/contents/v2-store';
import { downloadText } from '../../../src-main/toolchain/download';
import { costlyChain } from '../../support/etcd/certificates';
import { LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

// Some builds of Node leave DHE out themselves.
vi.mock(import('node:tls'), async (original) => ({
  ...(await original()),
  DEFAULT_CIPHERS: 'DHE-RSA-AES128-GCM-SHA256:ECDHE-RSA-AES128-GCM-SHA256:TLS_AES_128_GCM_SHA256',
}));

const SETTINGS = Buffer.of(0, 0, 0, 4, 0, 0, 0, 0, 0);
/** Newer versions can end a flood of frames by themselves, as Node 26 does. Only larger frames reach our limit there. */
const IS_NODE_20 = process.version.startsWith('v20.');
/** A frame of a type that HTTP/2 does not know, which a client must ignore (RFC 9113, 4.1). */
const UNKNOWN_FRAME = IS_NODE_20
  ? Buffer.of(0, 0, 0, 0xf0, 0, 0, 0, 0, 0)
  : Buffer.concat([Buffer.of(0, 16, 0, 0xf0, 0, 0, 0, 0, 0), Buffer.alloc(4096)]);
/** A TLS record with 4,096 HelloRequests, which a client ignores during a handshake (RFC 5246, 7.4.1.1). */
const HELLO_REQUESTS = Buffer.concat([Buffer.of(22, 3, 3, 0x40, 0), Buffer.alloc(0x4000)]);
const WASTEFUL = { value: { code: 'ENDPOINT_UNREACHABLE', data: { reason: { kind: 'wasteful' } } } };

async function listen(server: Server, scheme: string) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return { endpoint: `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`, sockets };
}

/** A server that waits for the client's first bytes, greets it, and then repeats `junk`. */
function flooding(greeting: Buffer, junk: Buffer): Server {
  const piece = Buffer.alloc(junk.length * Math.ceil(2 ** 16 / junk.length), junk);
  return createServer((socket) => {
    const more = (error?: Error | null) => {
      if (!error) socket.write(piece, (error) => setImmediate(more, error));
    };
    socket.once('data', () => socket.write(greeting, more)).resume();
  });
}

function channelTo(endpoint: string): EtcdChannel {
  const channel = new EtcdChannel(endpoint, { security: openSecurity(systemTls), deadlineMs: 60_000 });
  onTestFinished(() => channel.dispose());
  return channel;
}

const { signal } = new AbortController();
const probe = (endpoint: string) =>
  hasV2Keys({ endpoints: [endpoint], user: null, tls: systemTls }, 60_000, signal);
const download = (url: string) =>
  downloadText(url, { environment: {}, stallMs: 60_000 }, signal).catch(() => null);

it.each([
  ['HTTP/2 frames that mean nothing', 'http', () => flooding(SETTINGS, UNKNOWN_FRAME)],
  ['TLS records that mean nothing', 'https', () => flooding(Buffer.alloc(0), HELLO_REQUESTS)],
])('a server that sends %s is not dialled again, by any channel', async (_what, scheme, server) => {
  const { endpoint, sockets } = await listen(server(), scheme);
  const channel = channelTo(endpoint);
  await expect(status(channel)).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
  // When Node ends the connection itself, a second dial begins before the bytes are counted.
  const mayRedial = scheme === 'http' && !IS_NODE_20;
  if (mayRedial) await until('the endpoint is avoided', () => isAvoided(endpoint));
  const dials = mayRedial ? Math.min(sockets.length, 2) : 1;
  await expect(status(channel)).rejects.toMatchObject(WASTEFUL);
  await expect(status(channelTo(endpoint))).rejects.toMatchObject(WASTEFUL);
  expect(sockets).toHaveLength(dials);
  await until('the connection is closed', () => sockets.every(({ destroyed }) => destroyed));
});

it('a server that answers in frames of two bytes is avoided', async () => {
  const frame = (type: number, flags: number, ...payload: number[]) =>
    Buffer.of(0, 0, payload.length, type, flags, 0, 0, 0, 1, ...payload);
  // Status 200, the start of a message of 1 MiB, and as much of it as the first window takes.
  const frames = [
    frame(1, 4, 0x88),
    frame(0, 0, 0, 0, 16, 0, 0),
    Buffer.alloc(11 * 30_000, frame(0, 0, 0, 0)),
  ];
  const server = createServer((socket) => {
    socket.write(SETTINGS);
    const answer = (bytes: Buffer) => {
      // Only a request has a frame on stream 1.
      if (bytes.includes(Buffer.of(1, 4, 0, 0, 0, 1)))
        socket.off('data', answer).write(Buffer.concat(frames));
    };
    socket.on('data', answer);
  });
  const { endpoint } = await listen(server, 'http');
  await expect(status(channelTo(endpoint))).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
  expect(isAvoided(endpoint)).toBe(true);
});

describe('a certificate chain that takes seconds to check', () => {
  it.each<[string, (endpoint: string) => Promise<unknown>]>([
    ['calls', (endpoint) => status(channelTo(endpoint)).catch(() => undefined)],
    ['a diagnosis', (endpoint) => diagnose(endpoint, openSecurity(systemTls).attempt(), direct, 60_000)],
    ['the check for v2 keys', probe],
  ])('is checked only twice by %s', async (_who, ask) => {
    const { endpoint, sockets } = await listen(createTlsServer(costlyChain()), 'https');
    for (let count = 0; count < 4; count++) await ask(endpoint);
    await expect(status(channelTo(endpoint))).rejects.toMatchObject(WASTEFUL);
    expect(sockets).toHaveLength(2);
  });
});

it.each([
  [
    'is made only twice when the engine blocks as its bytes arrive',
    () => nextTurn().then(() => nextTurn()),
    2,
  ],
  ['is not blamed for a block while it waits', () => pause(200), 4],
])('a small handshake %s', async (_what, wait, made) => {
  // The server shares the engine's event loop, and stands in for a crafted curve, whose cost depends on the OpenSSL version.
  let handshakes = 0;
  async function answer(socket: Socket): Promise<void> {
    handshakes++;
    socket.write(HELLO_REQUESTS.subarray(0, 100));
    await wait();
    // The processor time includes the garbage collector's threads, so it can pass faster than the clock.
    const [before, end] = [process.cpuUsage(), performance.now() + 600];
    while (process.cpuUsage(before).user < 600_000 || performance.now() < end) randomBytes(2 ** 16);
    socket.destroy();
  }
  // A diagnosis also tries without TLS.
  const server = createServer((socket) =>
    socket.once('data', ([type]) => void (type === HELLO_REQUESTS[0] ? answer(socket) : socket.destroy())),
  );
  const { endpoint } = await listen(server, 'https');
  for (let count = 0; count < 4; count++)
    await diagnose(endpoint, openSecurity(systemTls).attempt(), direct, 60_000);
  expect(handshakes).toBe(made);
});

it.each([
  ['the check for v2 keys', probe],
  ['a download', download],
])('%s offers no cipher whose cost the server chooses', async (_who, ask) => {
  let hello: Buffer = Buffer.alloc(0);
  const server = createServer((socket) =>
    socket.once('data', (bytes) => {
      hello = bytes;
      socket.destroy();
    }),
  );
  const { endpoint } = await listen(server, 'https');
  await ask(endpoint);
  // The list follows the random bytes and the session ID (RFC 5246, 7.4.1.2).
  const list = hello.subarray(44 + hello.readUInt8(43));
  const offered = list
    .subarray(2, 2 + list.readUInt16BE(0))
    .toString('hex')
    .match(/.{4}/g);
  // These are the mocked defaults without DHE. 00ff is a signal, not a cipher (RFC 5746).
  expect(offered?.filter((id) => id !== '00ff')).toEqual(['1301', 'c02f']);
});

it('a server whose long answers are cancelled one after the other is not avoided', async () => {
  let cancel = new AbortController();
  const server = await LyingServer.start([
    [
      Maintenance.method.status,
      (reply) => {
        cancel.abort();
        reply.send(new Uint8Array(2 ** 16));
      },
    ],
  ]);
  onTestFinished(() => server.stop());
  const channel = channelTo(server.endpoint);
  for (let count = 0; count < 100; count++) {
    cancel = new AbortController();
    await expect(status(channel, { signal: cancel.signal })).rejects.toMatchObject({ code: 'CANCELLED' });
  }
  // The meter looks once a second.
  await pause(1100);
  expect(isAvoided(server.endpoint)).toBe(false);
});
