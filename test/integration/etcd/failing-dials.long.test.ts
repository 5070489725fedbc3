import { constants } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { pause } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/client/channel';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { wayThrough } from '../../../src-main/etcd/way';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { MemberObserver } from '../../../src-main/members/observer';
import { LyingServer } from '../../support/etcd/lying-server';
import { triesIn } from '../../support/tries';
import { until } from '../../support/until';

/** What a server that is no etcd does with a connection. */
const manners: readonly (readonly [string, (socket: Socket) => void])[] = [
  ['closes each connection at once', (socket) => socket.destroy()],
  [
    'speaks HTTP/1',
    (socket) =>
      socket.once('data', () => socket.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n')),
  ],
];

describe.each(manners)('a server that %s', (_, greet) => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  async function listen(port = 0) {
    const server = createServer((socket) => {
      counted.connections++;
      socket.on('error', () => undefined).resume();
      greet(socket);
    });
    const counted = { connections: 0, endpoint: '', port: 0, stop: () => Promise.resolve() };
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
    counted.port = (server.address() as AddressInfo).port;
    counted.endpoint = `http://127.0.0.1:${counted.port}`;
    counted.stop = () => new Promise<void>((resolve) => server.close(() => resolve()));
    ends.push(() => counted.stop());
    return counted;
  }

  function connectTo(endpoint: string) {
    const credentials = openCredentials({ user: null, tls: null });
    const client = new EtcdClient({ endpoints: [endpoint], credentials, log: silentLog });
    ends.push(() => client.dispose());
    return { client, credentials };
  }

  it('is dialled a few times a second while it is watched', async () => {
    const server = await listen();
    const { client, credentials } = connectTo(server.endpoint);
    const observer = new MemberObserver({ intervalMs: () => 1000, credentials, log: silentLog });
    ends.push(() => observer.dispose());
    observer.setEndpoints([{ url: server.endpoint, running: true, name: 'n1' }]);
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    ends.push(() => keyspace.dispose());
    // Each of the two dials six times in the first second, and a diagnosis twice.
    expect(await triesIn(1000, () => server.connections)).toBeLessThanOrEqual(20);
    await until('its row shows a failure', () => observer.state.value.rows[0]?.failure);
    observer.dispose();
    keyspace.dispose();
    await pause(500);
    const watched = server.connections;
    await pause(1100);
    expect(server.connections).toBe(watched);
  });

  it('is not dialled when its route cannot reach it, and the route says why', async () => {
    const server = await listen();
    const channel = new EtcdChannel(server.endpoint, { way: wayThrough({}), deadlineMs: 300 });
    onTestFinished(() => channel.dispose());
    await expect(channel.unary(Maintenance.method.status, {})).rejects.toMatchObject({
      data: { reason: { kind: 'no-route-to-host' } },
    });
    expect(server.connections).toBe(0);
  });

  it('is not dialled when nobody asks', async () => {
    const server = await listen();
    const { client } = connectTo(server.endpoint);
    await expect(getKey(client, Uint8Array.of(1))).rejects.toThrow();
    await pause(200);
    const asked = server.connections;
    expect(asked).toBeGreaterThan(0);
    await pause(1100);
    expect(server.connections).toBe(asked);
  });
});

it('a server that drops its connection at each call is not probed more often for each call that it got', async () => {
  const methods = [Maintenance.method.status, KV.method.range];
  const server = await LyingServer.start(
    methods.map((method) => [method, ({ session }) => session.destroy()]),
  );
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  for (let calls = 0; calls < 15; calls++) await expect(getKey(client, Uint8Array.of(1))).rejects.toThrow();
  // At most after 50, 100, 200, 400 and 800 ms, then once a second.
  expect(await triesIn(2000, () => server.connections)).toBeLessThanOrEqual(12);
});

it('a connection that was sent away is closed, although its server keeps it open', async () => {
  const frame = (type: number, length: number) =>
    Buffer.concat([Buffer.of(0, 0, length, type), Buffer.alloc(5 + length)]);
  const [settings, goaway] = [frame(4, 0), frame(7, 8)];
  const open = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    open.add(socket);
    socket.on('error', () => undefined).on('close', () => open.delete(socket));
    socket.resume().write(Buffer.concat([settings, goaway]));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    for (const socket of open) socket.destroy();
    server.close();
  });
  const channel = new EtcdChannel(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  await expect(channel.unary(Maintenance.method.status, {})).rejects.toThrow();
  channel.dispose();
  await until('all connections are closed', () => {
    // Only a write shows that the other side is gone.
    for (const socket of open) socket.write(settings);
    return open.size === 0;
  });
});

it('a server that complains of pings prints nothing on the console', async () => {
  const printed = vi.spyOn(console, 'error');
  const server = await LyingServer.start([], (session) =>
    session.on('stream', () =>
      session.goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM, 0, Buffer.from('too_many_pings')),
    ),
  );
  const channel = new EtcdChannel(server.endpoint);
  onTestFinished(async () => {
    printed.mockRestore();
    channel.dispose();
    await server.stop();
  });
  await expect(channel.unary(Maintenance.method.status, {})).rejects.toThrow();
  expect(printed).not.toHaveBeenCalled();
});
