import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { KeyValue } from '@shared/contract/keys';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { deleteRange } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { asCurl, asEtcdctl, asJson } from '../../../src-main/etcdctl/key-forms';
import { get } from '../../../src-main/keys/edits';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { enableAuth, startTlsCluster } from '../../support/etcd/secured';

function keyOf(key: string, value: string | Buffer, lease: string | null = null): KeyValue {
  const revisions = { createRevision: '2', modRevision: '9007199254740993', version: '1' };
  return { key: Buffer.from(key, 'latin1'), value: Buffer.from(value), lease, ...revisions };
}
const hard = [
  keyOf('rule', "Host(`a`) && $HOME! 'é'\r\n"),
  keyOf('-empty', '', 'fffffffffffffffb'),
  keyOf('nul\0\xff', Buffer.of(0, 255, 10), 'fffffffffffffffb'),
  keyOf('large', randomBytes(300_000)),
];

function run(line: string, { folder, endpoints }: TestCluster, more = {}): string {
  const env = {
    PATH: [folder, process.env.PATH].join(delimiter),
    ETCDCTL_ENDPOINTS: endpoints.join(),
    ...more,
  };
  return execFileSync('bash', { input: line, env, encoding: 'utf8' });
}

describe.each(etcdFolders())('a copied key, run against etcd $version,', ({ folder }) => {
  let cluster: TestCluster;
  let client: EtcdClient;
  const plain = () => ({ endpoints: cluster.endpoints, tls: null, user: null });
  beforeAll(async () => {
    cluster = await startCluster({ folder, size: 1 });
    client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
    await grantLease(client, { id: -5n, ttl: 600 });
  });
  afterAll(async () => {
    client.dispose();
    await cluster.dispose();
  });

  it.each([
    ['etcdctl', asEtcdctl],
    ['curl', asCurl],
  ])('writes the same bytes and lease as %s', async (_name, lineOf) => {
    for (const kv of hard) {
      await deleteRange(client, { key: kv.key });
      run(lineOf(kv, plain()), cluster);
      const { current } = await get(client, kv.key, null, { log: silentLog });
      expect(current && Buffer.compare(current.value, kv.value)).toBe(0);
      expect(current?.lease).toBe(kv.lease);
    }
  });

  it('signs in by a token, and has no password', async () => {
    await enableAuth(cluster);
    const user = { name: 'root', password: 'secret' };
    const url = `${cluster.node('n1').clientUrl}/v3/auth/authenticate`;
    const answer = await (await fetch(url, { method: 'POST', body: JSON.stringify(user) })).text();
    const line = asCurl(keyOf('signed', 'in'), { ...plain(), user });
    expect(line).not.toContain('secret');
    run(line, cluster, { ETCD_TOKEN: /"token":\s*"([^"]+)"/.exec(answer)?.[1] });
    expect(await cluster.etcdctl(['get', 'signed', '--user=root:secret'])).toBe('signed\nin\n');
  });
});

it('curl gets the certificates and the server name of the connection', async () => {
  const files = await mkdtemp(join(tmpdir(), 'quorate-test-curl-'));
  const { cluster, endpoint, ca, client } = await startTlsCluster(files);
  try {
    const tls = { ...client, ca, serverName: 'etcd.example', skipVerify: false };
    expect(run(asCurl(keyOf('over', 'tls'), { endpoints: [endpoint], tls, user: null }), cluster)).toContain(
      'revision',
    );
    expect(await cluster.etcdctl(['get', 'over'])).toBe('over\ntls\n');
  } finally {
    await cluster.dispose();
    await rm(files, { recursive: true });
  }
});

it('JSON has text as text, other bytes as base64, and exact revisions', () => {
  expect(JSON.parse(asJson(keyOf('a', Buffer.of(255), '7b')))).toEqual({
    key: 'a',
    valueBase64: '/w==',
    createRevision: '2',
    modRevision: '9007199254740993',
    version: '1',
    lease: '000000000000007b',
  });
});
