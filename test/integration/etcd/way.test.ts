import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { type Identity, openCredentials } from '../../../src-main/etcd/client/credentials';
import { Failure } from '../../../src-main/base/failure';
import type { Way } from '../../../src-main/etcd/way';
import { systemTls } from '../../../src-main/etcd/tls/security';
import { MemberObserver } from '../../../src-main/members/observer';
import { startTlsCluster, type TlsCluster } from '../../support/etcd/secured';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** A name that no resolver knows (RFC 6761), so only a detour leads there. */
const PLAIN = 'http://etcd.invalid:2379';
const key = Uint8Array.of(1);
const value = Uint8Array.of(2);

const open = new Set<{ dispose(): void | Promise<void> }>();
let folder: string;
let secured: TlsCluster;
let plainPlace: HostPort;
let tlsPlace: HostPort;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-route-'));
  secured = await startTlsCluster(folder);
  plainPlace = placeOf(secured.cluster.endpoints[0] ?? '');
  tlsPlace = placeOf(secured.endpoint);
});
afterAll(async () => {
  await secured.cluster.dispose();
  await rm(folder, { recursive: true, force: true });
});
afterEach(async () => {
  for (const each of [...open].reverse()) await each.dispose();
  open.clear();
});

function placeOf(url: string): HostPort {
  const { hostname, port } = new URL(url);
  return { host: hostname, port: Number(port) };
}

function detour(place: () => HostPort): Way & { readonly asked: string[] } {
  const asked: string[] = [];
  const addressOf: Way['addressOf'] = ({ authority }) => {
    asked.push(authority);
    return Promise.resolve().then(place);
  };
  return { addressOf, problem: () => null, asked };
}

function closed(): Failure {
  return new Failure('ROUTE_UNREACHABLE', { hop: 'bastion', reason: { kind: 'refused' } });
}

function credentialsFor(way: Way, tls: Identity['tls'] = null) {
  return openCredentials({ user: null, tls, way });
}

function clientOf(endpoint: string, way: Way, tls: Identity['tls'] = null): EtcdClient {
  const credentials = credentialsFor(way, tls);
  const client = new EtcdClient({ endpoints: [endpoint], credentials, log: silentLog });
  open.add(client);
  return client;
}

it('a client reaches its endpoint by the detour, and nowhere else', async () => {
  const way = detour(() => plainPlace);
  const client = clientOf(PLAIN, way);
  await put(client, { key, value });
  expect((await getKey(client, key))?.value).toEqual(value);
  expect(way.asked).toEqual(['etcd.invalid:2379']);
});

it('a detour that closes is not bypassed, although its last place still answers', async () => {
  const proxy = await TcpProxy.open(plainPlace.port);
  open.add(proxy);
  let isClosed = false;
  const client = clientOf(
    PLAIN,
    detour(() => {
      if (isClosed) throw closed();
      return placeOf(proxy.url);
    }),
  );
  await put(client, { key, value });
  isClosed = true;
  const { channel } = await client.pick();
  const lost = new Promise<void>((resolve) => void open.add(channel.onLost(resolve)));
  proxy.redirect(plainPlace.port);
  await lost;
  await expect(getKey(client, key)).rejects.toMatchObject(closed().value);
});

it('a detour that is closed says why, and a write over it was never sent', async () => {
  const client = clientOf(
    PLAIN,
    detour(() => {
      throw closed();
    }),
  );
  await expect(put(client, { key, value })).rejects.toMatchObject(closed().value);
});

it("TLS by a detour checks the endpoint's own name", async () => {
  const tls = { ...systemTls, ca: secured.ca, ...secured.client };
  const named = (host: string) =>
    clientOf(
      `https://${host}:2379`,
      detour(() => tlsPlace),
      tls,
    );
  expect(await getKey(named('etcd.example'), Uint8Array.of(9))).toBeNull();
  await expect(getKey(named('etcd.invalid'), key)).rejects.toMatchObject({
    code: 'CERTIFICATE_OTHER_NAME',
    data: { asked: 'etcd.invalid', names: '127.0.0.1, etcd.example' },
  });
});

it('why there is no connection is found out by the detour, too', async () => {
  const client = clientOf(
    PLAIN,
    detour(() => tlsPlace),
  );
  await expect(getKey(client, key)).rejects.toMatchObject({
    code: 'TLS_MISMATCH',
    data: { endpoint: PLAIN, speaks: 'tls' },
  });
});

it('a spec with a route is never dialled directly', async () => {
  const route = { kind: 'system-ssh', host: 'bastion', port: null, user: '' } as const;
  const credentials = openCredentials({ user: null, tls: null, route });
  const client = new EtcdClient({ endpoints: secured.cluster.endpoints, credentials, log: silentLog });
  open.add(client);
  await expect(getKey(client, key)).rejects.toMatchObject({ code: 'ENDPOINT_UNREACHABLE' });
});

it('members are watched by the detour, too', async () => {
  const credentials = credentialsFor(detour(() => plainPlace));
  const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog, credentials });
  open.add(observer);
  observer.setEndpoints([{ url: PLAIN, name: 'n1', running: true }]);
  await until('the member tells its status', () => observer.state.value.rows[0]?.status);
});
