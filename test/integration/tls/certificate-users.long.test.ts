import { copyFile, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { silentLog } from '../../../src-main/base/log';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { systemTls } from '../../../src-main/etcd/tls/security';
import { GrantsWatch } from '../../../src-main/etcd/rights/grants-watch';
import { type CertificateFiles, TestCa } from '../../support/etcd/certificates';
import { etcdFolders, startCluster } from '../../support/etcd/etcd';
import { remoteOf } from '../../support/etcd/remote';
import { enableAuth } from '../../support/etcd/secured';
import { freePorts } from '../../support/ports';
import { until } from '../../support/until';

const key = new Uint8Array(Buffer.from('/alice/key'));

describe.each(etcdFolders())('a client certificate for etcd $version', ({ folder }) => {
  let store: DisposableStore;
  let ca: TestCa;
  beforeEach(async () => {
    store = new DisposableStore();
    const files = await mkdtemp(join(tmpdir(), 'quorate-test-certificates-'));
    store.defer(() => rm(files, { recursive: true }));
    ca = await TestCa.create(files);
  });
  afterEach(() => store.dispose());

  /** Starts a node with authentication on. Returns its endpoints without and with TLS. */
  async function start(...flags: readonly string[]): Promise<{ plain: string; secure: string }> {
    const { cluster, secure } = await startWithoutUsers(...flags);
    await enableAuth(cluster);
    return { plain: cluster.node('n1').clientUrl, secure };
  }

  async function startWithoutUsers(...flags: readonly string[]) {
    const server = await ca.issue('server', { name: 'etcd', hosts: ['127.0.0.1'] });
    const [port = 0] = await freePorts(1);
    const secure = `https://127.0.0.1:${port}`;
    const cluster = await startCluster({
      folder,
      size: 1,
      flags: ({ clientPort }) => [
        `--listen-client-urls=http://127.0.0.1:${clientPort},${secure}`,
        `--cert-file=${server.certificate}`,
        `--key-file=${server.key}`,
        ...flags,
      ],
    });
    return { cluster: store.add(cluster), secure };
  }

  function clientOf(endpoint: string, files: CertificateFiles): EtcdClient {
    const credentials = openCredentials({ user: null, tls: { ...systemTls, ca: ca.file, ...files } });
    return store.add(new EtcdClient({ endpoints: [endpoint], credentials, log: silentLog }));
  }

  it('that the endpoint does not take for a user ends in a request for a password', async () => {
    const files = await ca.issue('alice', { name: 'alice' });
    for (const endpoint of Object.values(await start()))
      await expect(getKey(clientOf(endpoint, files), key)).rejects.toMatchObject({ code: 'AUTH_REQUIRED' });
  });

  it('adds no more entries to the Raft log once it is known that there are no users', async () => {
    const { secure } = await startWithoutUsers('--client-cert-auth=true', `--trusted-ca-file=${ca.file}`);
    const client = clientOf(secure, await ca.issue('alice', { name: 'alice' }));
    const call = vi.spyOn(client, 'call');
    const asked = () => call.mock.calls.map(([method]) => method.name);
    store.add(GrantsWatch.of(client).follow(() => undefined));
    await until('it has looked three times', () => asked().length >= 4);
    expect(asked()).toEqual(['UserList', 'UserList', 'Status', 'Status']);
  });

  it('that is refused leaves no socket open', async () => {
    const { secure } = await startWithoutUsers('--client-cert-auth=true', `--trusted-ca-file=${ca.file}`);
    const files = await ca.issue('alice', {
      name: 'alice',
      from: new Date('2020-01-01'),
      until: new Date('2021-01-01'),
    });
    const countOpen = async () => (await readdir('/dev/fd')).length;
    const before = await countOpen();
    const clients = Array.from({ length: 10 }, () => clientOf(secure, files));
    await Promise.all(clients.map((client) => expect(getKey(client, key)).rejects.toThrow()));
    for (const client of clients) client.dispose();
    await until('the sockets are closed', async () => (await countOpen()) <= before + 2, {
      deadlineMs: 15_000,
    });
  });

  it('that is renewed for another user signs in as that user', async () => {
    const { secure } = await start('--client-cert-auth=true', `--trusted-ca-file=${ca.file}`);
    const tls = { ...systemTls, ca: ca.file, ...(await ca.issue('client', { name: 'nobody' })) };
    const { client } = store.add(remoteOf([secure], { tls }));
    await expect(getKey(client, key)).rejects.toMatchObject({ code: 'CERTIFICATE_USER_UNKNOWN' });
    await ca.issue('client', { name: 'alice' });
    await until('it is another user', () => client.user === 'alice');
    await expect(getKey(client, key)).resolves.toBeDefined();
  });

  it('that has expired works again once its files are renewed', async () => {
    const { secure } = await start('--client-cert-auth=true', `--trusted-ca-file=${ca.file}`);
    const expired = { from: new Date('2020-01-01'), until: new Date('2021-01-01') };
    const files = await ca.issue('alice', { name: 'alice', ...expired });
    const client = clientOf(secure, files);
    await expect(getKey(client, key)).rejects.toMatchObject({ code: 'CLIENT_CERTIFICATE_REFUSED' });
    await copyFile((await ca.issue('new', { name: 'alice' })).certificate, files.certificate);
    await expect
      .poll(() => getKey(client, key).catch((error: unknown) => error), { timeout: 20_000 })
      .toMatchObject({ code: 'CERTIFICATE_KEY_MISMATCH' });
    await ca.issue('alice', { name: 'alice' });
    await until('a read is answered', () =>
      getKey(client, key).then(
        () => true,
        () => false,
      ),
    );
  });
});
