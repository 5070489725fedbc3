import { createPrivateKey } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CLIENT_KEY_PASSPHRASE } from '@shared/contract/connection-secrets';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import type { Event } from '../../../src-main/etcd/gen/mvcc_pb';
import { WatchSession } from '../../../src-main/etcd/watch/watch';
import { draftOf, noTls } from '../../support/connection-draft';
import { etcdFolders } from '../../support/etcd/etcd';
import { startTlsCluster, type TlsCluster } from '../../support/etcd/secured';
import { kept } from '../../support/for-test';
import { routedConnections } from '../../support/routed';
import { TestSshd } from '../../support/routes/sshd';
import { until } from '../../support/until';

const bytes = (text: string) => new TextEncoder().encode(text);
let folder: string;
let secured: TlsCluster;
let jump: TestSshd;
let server: TestSshd;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-ssh-'));
  [secured, jump, server] = [await startTlsCluster(folder), await TestSshd.start(), await TestSshd.start()];
  await secured.cluster.etcdctl(['put', 'greeting', 'hello']);
});
afterAll(async () => {
  await Promise.all([secured.cluster.dispose(), jump.dispose(), server.dispose()]);
  rmSync(folder, { recursive: true });
});

function throughSsh(endpoint = secured.endpoint) {
  const tls = { ...noTls, ca: secured.ca, ...secured.client };
  return draftOf([endpoint], { tls, route: { ...server.route, jumps: [jump.host] } });
}

it('a test reports each hop, the endpoint, and how long the certificates last', async () => {
  const { hops, reports, certificates } = await routedConnections(jump, server).tested(throughSsh());
  expect(hops).toMatchObject([
    { kind: 'jump', failure: null },
    { kind: 'ssh', failure: null },
  ]);
  expect(reports).toMatchObject([{ outcome: { kind: 'ok', memberName: 'n1' } }]);
  expect(certificates).toMatchObject([
    { role: 'client', subject: 'somebody' },
    { role: 'ca', subject: 'test CA' },
    { role: 'server', subject: 'etcd', endpoint: secured.endpoint },
  ]);
  for (const { expiresAt } of certificates) expect(Date.parse(expiresAt)).toBeGreaterThan(Date.now());
});

it('an unknown host key stops the test and every call, and says so', async () => {
  const connections = routedConnections(jump);
  const failure = { code: 'SSH_HOST_KEY_UNKNOWN' };
  expect(await connections.tested(throughSsh())).toMatchObject({
    hops: [{ failure: null }, { failure }],
    reports: [{ outcome: { failure } }],
  });
  const client = connections.remotes.client(await connections.remotes.save(null, throughSsh()));
  await expect(put(client, { key: bytes('a'), value: bytes('1') })).rejects.toMatchObject(failure);
});

it('a watch misses nothing when its tunnel is killed, and the members say why they are away', async () => {
  const { remotes } = routedConnections(jump, server);
  const id = await remotes.save(null, throughSsh());
  const members = remotes.members(id).state;
  kept(members.onChange(() => undefined));
  const seen: string[] = [];
  const listener = {
    events: (events: readonly Event[]) =>
      void seen.push(...events.map(({ kv }) => Buffer.from(kv?.value ?? []).toString())),
    gap: () => void seen.push('gap'),
    uncertain: () => undefined,
    wentBack: () => void seen.push('went back'),
  };
  const watch = kept(new WatchSession(remotes.client(id), { key: bytes('watched') }, listener, silentLog));
  await until('the watch is open', () => watch.state.value.kind === 'open');
  await secured.cluster.etcdctl(['put', 'watched', '1']);
  await until('the first change arrives', () => seen.length === 1);

  server.dropConnections();
  await secured.cluster.etcdctl(['put', 'watched', '2']);
  await until('the second change arrives', () => seen.length === 2);

  await jump.stop();
  await until('the route is blamed', () => members.value.rows[0]?.failure?.code === 'ROUTE_UNREACHABLE');
  await secured.cluster.etcdctl(['put', 'watched', '3']);
  expect(seen).toEqual(['1', '2']);
  await jump.resume();
  await until('the third change arrives', () => seen.length === 3);
  expect(seen).toEqual(['1', '2', '3']);
  await until('the member is back', () => members.value.rows[0]?.failure === null);
});

it('a helper reaches the cluster with its spec alone', async () => {
  const { remotes } = routedConnections(jump, server);
  const { endpoints, ...identity } = structuredClone(
    await remotes.spec(await remotes.save(null, throughSsh())),
  );
  const client = kept(new EtcdClient({ endpoints, credentials: openCredentials(identity), log: silentLog }));
  expect((await getKey(client, bytes('greeting')))?.value).toEqual(bytes('hello'));
});

it.for(etcdFolders())('etcdctl $version follows the route', async (etcd) => {
  const connections = routedConnections(jump, server);
  const id = await connections.remotes.save(null, throughSsh());
  expect(await connections.etcdctl(id, ['get', 'greeting'], etcd)).toContain('hello');
});

it('neither the client nor etcdctl accepts a certificate for another name than the endpoint’s', async () => {
  const connections = routedConnections(jump, server);
  const id = await connections.remotes.save(
    null,
    throughSsh(secured.endpoint.replace('127.0.0.1', 'localhost')),
  );
  await expect(getKey(connections.remotes.client(id), bytes('greeting'))).rejects.toMatchObject({
    code: 'CERTIFICATE_OTHER_NAME',
    data: { asked: 'localhost' },
  });
  await expect(connections.etcdctl(id, ['--command-timeout=1s', 'get', 'greeting'])).rejects.toThrow();
});

it('an encrypted key serves the client and etcdctl, and is never written decrypted', async () => {
  const key = join(folder, 'encrypted.key');
  const encryption = { format: 'pem', type: 'pkcs8', cipher: 'aes-256-cbc', passphrase: 'sesame' } as const;
  writeFileSync(key, createPrivateKey(readFileSync(secured.client.key)).export(encryption));
  const { tls } = throughSsh();
  const draft = draftOf([secured.endpoint], {
    tls: { ...tls, key },
    secrets: { [CLIENT_KEY_PASSPHRASE]: 'sesame' },
  });
  const connections = routedConnections();
  const id = await connections.remotes.save(null, draft);
  expect(await getKey(connections.remotes.client(id), bytes('greeting'))).not.toBeNull();
  expect(await connections.etcdctl(id, ['get', 'greeting'])).toContain('hello');
  const shell = await connections.remotes.shell(id, null);
  expect(shell.notes).toContainEqual({ kind: 'throughEngine' });
  expect(connections.traces() + JSON.stringify(shell.env)).not.toMatch(/PRIVATE KEY|sesame|ETCDCTL_KEY/);
});
