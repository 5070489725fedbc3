import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import dns from 'node:dns/promises';
import { once } from 'node:events';
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  constants,
  type ServerHttp2Stream,
} from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createServer as createTlsServer } from 'node:tls';
import { promisify } from 'node:util';
import { create } from '@bufbuild/protobuf';
import { Client, credentials } from '@grpc/grpc-js';
import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel, type EtcdChannelOptions } from '../../../src-main/etcd/client/channel';
import { launchLookupsWith } from '../../../src-main/etcd/client/dials/lookups';
import { ON_SESSION } from '../../../src-main/etcd/client/grpc-patches';
import { GrpcConnection } from '../../../src-main/etcd/client/grpc-connection';
import { openSecurity } from '../../../src-main/etcd/tls/security';
import { bundleEngine } from '../../support/engine-process';
import { LyingServer } from '../../support/etcd/lying-server';
import { untilFreed } from '../../support/garbage';
import { launcher } from '../../support/launcher';
import { scaled } from '../../support/matrix';
import { until } from '../../support/until';

const { status } = Maintenance.method;
/** An empty SETTINGS frame, with which an HTTP/2 server begins. */
const SETTINGS = Buffer.of(0, 0, 0, 4, 0, 0, 0, 0, 0);

afterEach(() => void vi.restoreAllMocks());

/** A TCP server that only sends `greeting`, and never closes a connection. */
async function hungServer(greeting: Uint8Array = Buffer.of()) {
  const sockets: Socket[] = [];
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.push(socket.on('error', () => undefined).resume());
    socket.write(greeting);
  });
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, sockets };
}

async function grpcServer(...options: Parameters<typeof LyingServer.start>): Promise<LyingServer> {
  const server = await LyingServer.start(...options);
  onTestFinished(() => server.stop());
  return server;
}

function channelTo(endpoint: string, options?: EtcdChannelOptions): EtcdChannel {
  const channel = new EtcdChannel(endpoint, options);
  onTestFinished(() => channel.dispose());
  return channel;
}

/** A new gRPC client, once it is connected. */
function connectTo(address: string): Promise<{ client: Client; session: ClientHttp2Session }> {
  return new Promise((resolve) => {
    const client: Client = new Client(address, credentials.createInsecure(), {
      'grpc.enable_http_proxy': 0,
      [ON_SESSION]: (session: ClientHttp2Session) => resolve({ client, session }),
    });
    onTestFinished(() => client.close());
    client.getChannel().getConnectivityState(true);
  });
}

it('deferResets: the stream of a cancelled call is reset in the next turn of the event loop', async () => {
  const { client, session } = await connectTo((await hungServer(SETTINGS)).address);
  const request = vi.spyOn(session, 'request');
  const same = (bytes: Buffer) => bytes;
  const call = client.makeUnaryRequest('/a/b', same, same, Buffer.of(), () => undefined);
  const stream = await until(
    'the call is sent',
    () => request.mock.results[0]?.value as ClientHttp2Stream | undefined,
  );
  call.cancel();
  expect(stream.closed).toBe(false);
  await nextTurn();
  expect(stream.closed).toBe(true);
});

it('deferResets: the process survives cancels while a server resets calls that are still being sent', async () => {
  const client = await bundleEngine(new URL('../../support/etcd/cancelling-client.ts', import.meta.url));
  onTestFinished(client.dispose);
  const server = await grpcServer([[KV.method.range, () => undefined]], (session) => {
    session.on('stream', (stream: ServerHttp2Stream) => stream.close(constants.NGHTTP2_CANCEL));
  });
  // These overwrite freed memory, so that using it shows at once: with glibc, and on macOS.
  const scribble = {
    MALLOC_PERTURB_: '165',
    GLIBC_TUNABLES: 'glibc.malloc.tcache_count=0',
    MallocScribble: '1',
  };
  const rounds = scaled(1, 20);
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [client.file, server.endpoint, String(rounds)],
    {
      env: { ...process.env, ...scribble },
      // The fault can also be an endless loop that fills the memory.
      timeout: 50_000,
      killSignal: 'SIGKILL',
    },
  );
  expect(stdout).toBe(String(200 * rounds));
  expect(server.calls.get('Range')).toBeGreaterThanOrEqual(rounds);
});

it('deferDestroy: a session is destroyed in the next turn of the event loop', async () => {
  const { session } = await connectTo((await hungServer(SETTINGS)).address);
  session.destroy();
  expect(session.destroyed).toBe(false);
  await nextTurn();
  expect(session.destroyed).toBe(true);
});

it.each(['http', 'https'])(
  'limitDials: an %s dial that hangs is given up, and the next call dials again',
  async (scheme) => {
    const { address, sockets } = await hungServer();
    const options = {
      security: openSecurity(),
      isReadOnly: () => false,
      namespace: new Uint8Array(),
      dialMs: 200,
      pingMs: 5000,
    };
    const wire = new GrpcConnection(`${scheme}://${address}`, options);
    onTestFinished(() => wire.dispose());
    const fields = { token: null, needsLeader: false, deadlineMs: 10_000, extendsDeadline: false };
    const call = () =>
      new Promise((resolve) =>
        wire.unary(status, create(status.input), fields, (error) => resolve(error?.details)),
      );
    expect(await call()).toContain('ETIMEDOUT');
    await until('the first connection is closed', () => sockets[0]?.readableEnded);
    await until('it dials again', () => call().then(() => sockets.length > 1));
  },
);

it('freeFailedDials: nothing keeps the options of a closed channel whose dial has failed', async () => {
  const server = await LyingServer.start([]);
  const { endpoint } = server;
  await server.stop();
  async function dial() {
    const isReadOnly = () => false;
    const channel = new EtcdChannel(endpoint, { isReadOnly });
    await expect(channel.unary(status, {})).rejects.toMatchObject({ data: { reason: { kind: 'refused' } } });
    channel.dispose();
    return new WeakRef(isReadOnly);
  }
  await untilFreed(await dial());
});

it('bypassHungLookups: an endpoint answers while the lookups of other names block the queue', async () => {
  launchLookupsWith(launcher);
  const { port } = new URL((await grpcServer([])).endpoint);
  const queue = vi.spyOn(dns, 'lookup').mockReturnValue(new Promise<never>(() => undefined));
  for (const name of ['a.invalid', 'b.invalid'])
    channelTo(`http://${name}:${port}`)
      .unary(status, {})
      .catch(() => undefined);
  await until('both lookups hang', () => queue.mock.calls.length === 2);
  const answer = await channelTo(`http://localhost:${port}`).unary(status, {}, { deadlineMs: 20_000 });
  expect(answer.leader).toBe(1n);
});

describe('joinFrames', () => {
  function messageOf(size: number): Buffer {
    const message = randomBytes(5 + size).fill(0, 0, 5);
    message.writeUInt32BE(size, 1);
    return message;
  }

  it.each([1, 3, 7, 16_384, 100_000])(
    'messages in frames of %i bytes come out whole, and no frame is kept',
    (frame) => {
      const messages = [200_000, 0, 1, 65_531, 12].map(messageOf);
      const all = Buffer.concat(messages);
      const decoder = new StreamDecoder(200_000);
      const whole: Buffer[] = [];
      let kept = 0;
      for (let at = 0; at < all.length; at += frame) {
        whole.push(...decoder.write(all.subarray(at, at + frame)));
        kept += (Reflect.get(decoder, 'readPartialMessage') as Buffer[]).length;
      }
      expect(whole.map(({ length }) => length)).toEqual(messages.map(({ length }) => length));
      expect(Buffer.concat(whole).equals(all)).toBe(true);
      expect(kept).toBe(0);
    },
  );
});

it('limitAnswers: an answer above the limit of its call is refused before it is sent', async () => {
  const channel = channelTo(
    (await grpcServer([[KV.method.range, (reply) => reply.announce(1001)]])).endpoint,
  );
  await expect(channel.unary(KV.method.range, {}, { maxBytes: 1000 })).rejects.toMatchObject({
    data: { reason: { kind: 'too-large' } },
  });
});

it('closeSocket: a closed channel frees its socket although the server keeps it open', async () => {
  const dialled: Socket[] = [];
  const note = (message: unknown) => dialled.push((message as { socket: Socket }).socket);
  subscribe('net.client.socket', note);
  onTestFinished(() => void unsubscribe('net.client.socket', note));
  const channel = channelTo(`http://${(await hungServer(SETTINGS)).address}`);
  await expect(channel.unary(status, {}, { deadlineMs: 500 })).rejects.toThrow();
  channel.dispose();
  await until('the socket is closed', () => dialled[0]?.destroyed);
});

it('followTraffic: data that arrives counts as the answer to a ping', async () => {
  const { address, sockets } = await hungServer(SETTINGS);
  const { session } = await connectTo(address);
  const pong = vi.fn();
  session.ping(pong);
  session.request().on('error', () => undefined);
  await nextTurn();
  expect(pong).not.toHaveBeenCalled();
  const [headers, data] = [
    Buffer.of(0, 0, 1, 1, 4, 0, 0, 0, 1, 0x88),
    Buffer.of(0, 0, 1, 0, 0, 0, 0, 0, 1, 7),
  ];
  sockets[0]?.write(Buffer.concat([headers, data]));
  await until('the ping is answered', () => pong.mock.calls.length > 0);
  expect(pong.mock.calls[0]?.[0]).toBeNull();
});

it.each([
  ['localhost', ['localhost']],
  ['127.0.0.1', []],
])('withValidServerName: a dial of %s sends the server names %j', async (host, sent) => {
  const names = new Set<string>();
  const server = createTlsServer({
    SNICallback: (name, done) => {
      names.add(name);
      done(null);
    },
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const refused = once(server, 'tlsClientError');
  const channel = channelTo(`https://${host}:${(server.address() as AddressInfo).port}`);
  await expect(channel.unary(status, {})).rejects.toThrow();
  await refused;
  expect([...names]).toEqual(sent);
});
