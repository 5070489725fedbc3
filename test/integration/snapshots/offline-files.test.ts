import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { database } from '../../../src-main/etcd/backend/bolt-pages.fixture';
import { compact, deleteRange, getKey, put, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { addRole } from '../../../src-main/etcd/calls/roles';
import { SocketFolder } from '../../../src-main/routes/carrier/socket-folder';
import { openSnapshot } from '../../../src-main/snapshots/open-snapshot';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { bytes, clientOf } from '../../support/etcd/histories';
import { forTest, kept } from '../../support/for-test';
import { launcher } from '../../support/launcher';

const key = bytes('greeting');
let cluster: TestCluster;
let [empty, whole] = [Buffer.alloc(0), Buffer.alloc(0)];
let files = 0;

beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  const saved = async (name: string) => {
    await cluster.etcdctl(['snapshot', 'save', join(cluster.data, name)]);
    return readFile(join(cluster.data, name));
  };
  empty = await saved('empty.db');
  await cluster.etcdctl(['put', 'greeting', 'hello']);
  whole = await saved('whole.db');
});
afterAll(() => cluster.dispose());

async function fileWith(content: Uint8Array): Promise<string> {
  const file = join(cluster.data, `${files++}.db`);
  await writeFile(file, content);
  return file;
}

const socketOf = (endpoint: string) => endpoint.replace('unix://', '');

it('a snapshot refuses every write, and its file stays as it is', async () => {
  const file = await fileWith(whole);
  const client = clientOf([(await forTest(openSnapshot(launcher, file))).endpoint]);
  for (const write of [
    () => put(client, { key }),
    () => deleteRange(client, { key }),
    () => txn(client, { failure: [putOperation({ key })] }),
    () => compact(client, { revision: 2n }),
    () => grantLease(client, { ttl: 60 }),
    () => addRole(client, 'reader'),
  ])
    await expect(write()).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  expect(await getKey(client, key)).toMatchObject({ version: 1n });
  expect((await readFile(file)).equals(whole)).toBe(true);
});

it('a snapshot of a new cluster has no keys', async () => {
  const { facts, endpoint } = await forTest(openSnapshot(launcher, await fileWith(empty)));
  expect(facts).toMatchObject({ revision: 1n, compactedRevision: 0n, keys: 0 });
  expect(await getKey(clientOf([endpoint]), key)).toBeNull();
});

it.each<[string, () => Uint8Array]>([
  ['is empty', () => new Uint8Array()],
  ['is compressed', () => gzipSync(whole)],
  ['is the database of another program', () => database()],
  ['has a changed value', () => Buffer.from(whole.toString('latin1').replaceAll('hello', 'hullo'), 'latin1')],
  ['lacks its last bytes', () => whole.subarray(0, -10)],
  ['lacks its last pages', () => whole.subarray(0, 8192)],
])('a file that %s is refused', async (_, content) => {
  const path = await fileWith(content());
  await expect(openSnapshot(launcher, path)).rejects.toMatchObject({
    code: 'SNAPSHOT_UNUSABLE',
    data: { path },
  });
});

it('a missing file is named as such', async () => {
  await expect(openSnapshot(launcher, join(cluster.data, 'none.db'))).rejects.toMatchObject({
    data: { code: 'ENOENT' },
  });
});

it('opening tells its progress, and can be cancelled', async () => {
  const abort = new AbortController();
  const options = { signal: abort.signal, onProgress: () => abort.abort(new Error('enough')) };
  await expect(openSnapshot(launcher, await fileWith(whole), options)).rejects.toThrow('enough');
});

it('only the user can reach the socket, which is gone afterwards', async () => {
  const snapshot = await forTest(openSnapshot(launcher, await fileWith(whole)));
  const folder = dirname(socketOf(snapshot.endpoint));
  expect((await stat(folder)).mode & 0o777).toBe(0o700);
  await snapshot.dispose();
  await snapshot.ended;
  expect(existsSync(folder)).toBe(false);
});

it('the reader ends with the engine, and leaves nothing behind', async () => {
  const socket = kept(new SocketFolder()).pathOf('snapshot');
  const args = [await fileWith(whole), socket];
  const reader = launcher.process('snapshot', { args, stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  await expect.poll(() => existsSync(socket)).toBe(true);
  reader.disconnect();
  await once(reader, 'exit');
  expect(existsSync(dirname(socket))).toBe(false);
});

it('a deleted file can still be read, and an overwritten one gives no answer', async () => {
  const [deleted, overwritten] = [await fileWith(whole), await fileWith(whole)];
  const one = await forTest(openSnapshot(launcher, deleted));
  const other = await forTest(openSnapshot(launcher, overwritten));
  await rm(deleted);
  await writeFile(overwritten, empty);
  expect(await getKey(clientOf([one.endpoint]), key)).toMatchObject({ version: 1n });
  await expect(getKey(clientOf([other.endpoint]), key)).rejects.toThrow();
  await other.ended;
});
