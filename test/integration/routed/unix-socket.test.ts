import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { draftOf, noTls } from '../../support/connection-draft';
import { etcdFolders } from '../../support/etcd/etcd';
import { startTlsCluster, type TlsCluster } from '../../support/etcd/secured';
import { forTest } from '../../support/for-test';
import { routedConnections } from '../../support/routed';
import { TestSshd } from '../../support/routes/sshd';

const key = new TextEncoder().encode('greeting');
let folder: string;
let secured: TlsCluster;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-unix-'));
  secured = await startTlsCluster(folder);
  await secured.cluster.etcdctl(['put', 'greeting', 'hello']);
});
afterAll(async () => {
  await secured.cluster.dispose();
  rmSync(folder, { recursive: true });
});

/** The path of a socket that leads to an endpoint. Not every version of etcd listens at an absolute path itself. */
async function socketTo(endpoint = secured.cluster.endpoints[0] ?? ''): Promise<string> {
  const path = join(folder, 'etcd.sock');
  const port = Number(new URL(endpoint).port);
  const server = createServer((near) => pipeline(near, connect(port, '127.0.0.1'), near, () => undefined));
  onTestFinished(() => void server.close());
  await once(server.listen(path), 'listening');
  return path;
}

it.for(etcdFolders())('a Unix socket serves the client and etcdctl $version', async (etcd) => {
  const connections = routedConnections();
  const id = await connections.remotes.save(null, draftOf([`unix://${await socketTo()}`]));
  expect(await getKey(connections.remotes.client(id), key)).not.toBeNull();
  expect(await connections.etcdctl(id, ['get', 'greeting'], etcd)).toContain('hello');
});

it('a Unix socket with TLS is verified by the server name', async () => {
  const connections = routedConnections();
  const endpoints = [`unixs://${await socketTo(secured.endpoint)}`];
  const tls = { ...noTls, ca: secured.ca, ...secured.client };
  expect((await connections.tested(draftOf(endpoints, { tls }))).reports).toMatchObject([
    { outcome: { failure: { code: 'CERTIFICATE_OTHER_NAME', data: { asked: 'localhost' } } } },
  ]);
  const id = await connections.remotes.save(
    null,
    draftOf(endpoints, { tls: { ...tls, serverName: 'etcd.example' } }),
  );
  expect(await getKey(connections.remotes.client(id), key)).not.toBeNull();
  expect(await connections.etcdctl(id, ['get', 'greeting'])).toContain('hello');
});

it('a Unix socket on an SSH host is reached through the route', async () => {
  const host = await forTest(TestSshd.start());
  const draft = draftOf([`unix://${await socketTo()}`], { route: host.route });
  expect((await routedConnections(host).tested(draft)).reports).toMatchObject([{ outcome: { kind: 'ok' } }]);
});

it('a socket that is not there refuses the connection', async () => {
  const { reports } = await routedConnections().tested(draftOf([`unix://${join(folder, 'none.sock')}`]));
  expect(reports).toMatchObject([{ outcome: { failure: { data: { reason: { kind: 'refused' } } } } }]);
});
