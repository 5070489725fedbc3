import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { type SaveOptions, saveSnapshot } from '../../../src-main/backups/save-snapshot';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { etcdFolders, startCluster, type TestCluster } from '../../support/etcd/etcd';
import { encoded, LyingServer } from '../../support/etcd/lying-server';
import { putAll } from '../../support/etcd/put-all';
import { startRestored } from '../../support/etcd/restored';
import { enableAuth } from '../../support/etcd/secured';
import { forTest, kept } from '../../support/for-test';
import { TcpProxy } from '../../support/tcp-proxy';
import { until } from '../../support/until';

let folder: string;
let file: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-backups-'));
  file = join(folder, 'backup.db');
});
afterEach(() => rm(folder, { recursive: true }));

function save(endpoints: readonly string[], options: Partial<SaveOptions> = {}, user?: [string, string]) {
  const credentials = openCredentials({
    tls: null,
    user: user ? { name: user[0], password: user[1] } : null,
  });
  const client = kept(new EtcdClient({ endpoints, credentials, log: silentLog }));
  return saveSnapshot(client, file, { signal: new AbortController().signal, ...options });
}

describe.each(etcdFolders())('a snapshot of etcd $version', ({ folder: etcd, version }) => {
  let cluster: TestCluster;
  beforeAll(async () => {
    cluster = await startCluster({ folder: etcd, size: 1 });
    const pairs = Array.from({ length: 80 }, (_, at) => [`/k/${at}`, Buffer.alloc(100_000, at)] as const);
    await putAll(cluster.node('n1').clientUrl, [...pairs, ['/last', 'word']]);
  });
  afterAll(() => cluster.dispose());

  it('is private, and etcd restores it with its hash check', async () => {
    const counts: { done: number; total: number | null }[] = [];
    const saved = await save(cluster.endpoints, { progress: (count) => counts.push(count) });
    const content = await readFile(file);
    expect(saved).toMatchObject({ bytes: content.length, version, isCurrent: true });
    expect(saved.sha256).toBe(createHash('sha256').update(content.subarray(0, -32)).digest('hex'));
    expect(counts.at(-1)).toMatchObject({ done: content.length, total: content.length });
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    expect(await readdir(folder)).toEqual(['backup.db']);

    const restored = await forTest(startRestored(etcd, file));
    const keys = ['get', '--prefix', '--keys-only', '/'];
    expect(await restored.etcdctl(keys)).toBe(await cluster.etcdctl(keys));
    expect(await restored.etcdctl(['get', '/last'])).toContain('word');
  });

  it.each(['in the middle', 'after its last byte'])(
    'leaves no file when it is cancelled %s',
    async (when) => {
      const abort = new AbortController();
      const progress: SaveOptions['progress'] = ({ done, total }) => {
        if (when === 'in the middle' ? done > 2_000_000 : done === total) abort.abort();
      };
      await expect(save(cluster.endpoints, { signal: abort.signal, progress })).rejects.toThrow();
      expect(await readdir(folder)).toEqual([]);
    },
  );

  it('leaves the file that it was to replace when it is cut off', async () => {
    await writeFile(file, 'yesterday');
    const proxy = await forTest(TcpProxy.open(Number(new URL(cluster.node('n1').clientUrl).port)));
    const progress: SaveOptions['progress'] = ({ done }) => void (done > 100_000 && proxy.cut());
    await expect(save([proxy.url], { existing: 'replace', progress })).rejects.toMatchObject({
      code: 'ENDPOINT_UNREACHABLE',
    });
    expect(await readdir(folder)).toEqual(['backup.db']);
    expect(await readFile(file, 'utf8')).toBe('yesterday');
  });

  it('keeps a file that has taken its name meanwhile', async () => {
    const progress = () => writeFileSync(file, 'theirs');
    await expect(save(cluster.endpoints, { progress })).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    expect(await readdir(folder)).toEqual(['backup.db']);
    expect(await readFile(file, 'utf8')).toBe('theirs');
  });

  it('needs root where authentication is on', { tags: ['long'] }, async () => {
    const secured = await forTest(startCluster({ folder: etcd, size: 1 }));
    await enableAuth(secured);
    await expect(save(secured.endpoints, {}, ['alice', 'wonder land'])).rejects.toMatchObject({
      code: 'PERMISSION_DENIED',
    });
    expect(await readdir(folder)).toEqual([]);
    expect(await save(secured.endpoints, {}, ['root', 'secret'])).toMatchObject({ isCurrent: true });
  });

  it('comes from a member with the latest write, also without a quorum', { tags: ['long'] }, async () => {
    const three = await forTest(startCluster({ folder: etcd, size: 3 }));
    const [behind, ahead, third] = [three.node('n1'), three.node('n2'), three.node('n3')];
    await behind.kill();
    const put = () => three.etcdctl(['put', '/late', 'write'], [ahead.clientUrl]).catch(() => null);
    await until('the others take a write', put);
    expect(await save(three.endpoints)).toMatchObject({ isCurrent: true });
    expect((await readFile(file)).includes('/late')).toBe(true);

    await third.kill();
    const saved = await save(three.endpoints, { existing: 'replace' });
    expect(saved).toMatchObject({ endpoint: ahead.clientUrl, isCurrent: false });
    expect((await readFile(file)).includes('/late')).toBe(true);
  });
});

describe('a stream that ends without an error', () => {
  const data = Buffer.alloc(4096, 7);
  const hash = createHash('sha256').update(data).digest();
  const whole = { blob: data, remainingBytes: 0n };

  it.each([
    ['is empty', []],
    ['ends early', [{ blob: data, remainingBytes: 4096n }, { blob: hash }]],
    ['has no hash', [whole]],
    ['has a changed byte', [{ ...whole, blob: Buffer.from(data).fill(8, 9, 10) }, { blob: hash }]],
    ['goes on after its hash', [whole, { blob: hash }, { blob: hash }]],
  ])('gives no file when it %s', async (_, messages) => {
    const { snapshot } = Maintenance.method;
    const server = await LyingServer.start([
      [
        snapshot,
        (reply) => {
          for (const message of messages) reply.send(encoded(snapshot.output, message));
          reply.end();
        },
      ],
    ]);
    kept({ dispose: () => server.stop() });
    await expect(save([server.endpoint])).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
    expect(await readdir(folder)).toEqual([]);
  });
});
