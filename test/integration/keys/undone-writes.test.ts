import { createRouterClient } from '@orpc/server';
import { prefixEnd } from '@shared/bytes';
import type { Guard, LeaseChoice } from '@shared/contract/keys';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { compact, put, range } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { hexId } from '../../../src-main/etcd/ids';
import { CommandLog } from '../../../src-main/etcdctl/command-log';
import { leasesArea } from '../../../src-main/leases/area';
import { changeConfig } from '../../../src-main/patterns/config/change';
import { implementer } from '../../../src-main/rpc/implementer';
import { callContext } from '../../../src-main/rpc/open-streams';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { putAll } from '../../support/etcd/put-all';
import { kept } from '../../support/for-test';
import { connection, serveKeys } from '../../support/keys/served-keys';
import { launcher } from '../../support/launcher';

let cluster: TestCluster;
let served: ReturnType<typeof serveKeys>;
let lease: bigint;
const bytes = (text: string) => Buffer.from(text);

beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  served = serveKeys(cluster.endpoints);
  ({ id: lease } = await grantLease(served.client, { ttl: 3600, id: 0n }));
});
afterAll(async () => {
  await served.dispose();
  await cluster.dispose();
});

async function stored(prefix: string) {
  const { kvs } = await range(served.client, { key: bytes(prefix), rangeEnd: prefixEnd(bytes(prefix)) });
  return kvs.map((kv) => [Buffer.from(kv.key).toString(), Buffer.from(kv.value).toString('hex'), kv.lease]);
}

/** A folder with the key `a`, which has a lease and is no text, and the key `b`. */
async function folder(prefix: string) {
  const key = bytes(`${prefix}a`);
  const { header } = await put(served.client, { key, value: Uint8Array.of(0, 255), lease });
  await put(served.client, { key: bytes(`${prefix}b`), value: bytes('b') });
  const modRevision = String(header?.revision);
  return { key, prefix: bytes(prefix), modRevision, guard: { kind: 'unchanged', modRevision } as const };
}

type Folder = Awaited<ReturnType<typeof folder>>;
const save = (key: Uint8Array, to: LeaseChoice, guard: Guard, value: Uint8Array = bytes('new')) =>
  served.keys.put({ connection, key, value, lease: to, guard });
const changeOf = (result: object) => ('change' in result ? String(result.change) : undefined);

async function removeFolder({ prefix }: Folder, keepsValues = true) {
  const confirmed = await served.keys.countPrefix({ connection, prefix });
  return served.keys.removePrefix({ connection, prefix, confirmed, keepsValues });
}

function saveSetting({ prefix, modRevision }: Folder) {
  const { client, changes } = served;
  const edits = [{ name: 'a', value: '1', modRevision }];
  return changeConfig(
    { connection, prefix: prefix.toString(), clusterId: hexId(client.lineage.clusterId), edits },
    { client, changes: changes.writer, commands: new CommandLog(), lease: 0n, launcher },
  );
}

it.each<[string, string, (of: Folder) => Promise<object>]>([
  ['save', 'put', ({ key, guard }) => save(key, { kind: 'keep' }, guard)],
  [
    'create',
    'put',
    ({ prefix }) => save(bytes(`${prefix.toString()}c`), { kind: 'none' }, { kind: 'absent' }),
  ],
  ['lease', 'lease', ({ key, guard }) => save(key, { kind: 'none' }, guard, Uint8Array.of(0, 255))],
  ['delete', 'delete', ({ key, guard }) => served.keys.remove({ connection, key, guard })],
  ['folder', 'delete', removeFolder],
  ['setting', 'edit', saveSetting],
  [
    'yaml',
    'edit',
    ({ key, prefix, modRevision }) => {
      const created = { key: bytes('/yaml/c'), value: bytes('c'), modRevision: '0' };
      return served.keys.writeSubtree({
        connection,
        prefix,
        changes: [{ key, value: null, modRevision }, created],
      });
    },
  ],
])(
  'the write "%s" is listed as %s, and undone exactly, also after a compaction',
  async (name, kind, write) => {
    const of = await folder(`/${name}/`);
    const before = await stored(`/${name}/`);
    const change = changeOf(await write(of));
    expect(await stored(`/${name}/`)).not.toEqual(before);
    expect(served.changes.journal.state.value[0]).toMatchObject({ id: change, kind, undo: 'possible' });
    const { header } = await put(served.client, { key: bytes('later') });
    await compact(served.client, { revision: header?.revision ?? 0n });
    expect(await served.changes.undo(change)).toMatchObject({ state: 'done' });
    expect(await stored(`/${name}/`)).toEqual(before);
  },
);

it('several writes are undone as one change', async () => {
  const write = {
    connection,
    value: bytes('v'),
    lease: { kind: 'none' },
    guard: { kind: 'absent' },
  } as const;
  const partOf = changeOf(await served.keys.put({ ...write, key: bytes('/parts/b') }));
  await served.keys.put({ ...write, key: bytes('/parts/a'), partOf });
  await served.changes.undo(partOf);
  expect(await stored('/parts/')).toEqual([]);
});

it('a folder that was deleted in batches comes back as one change', async () => {
  const prefix = bytes('/batches/');
  const keys = Array.from({ length: 1100 }, (_, at) => [`/batches/${at}`, `value ${at}`] as const);
  await putAll(cluster.node('n1').clientUrl, keys);
  const before = await stored('/batches/');
  const confirmed = await served.keys.countPrefix({ connection, prefix });
  const keepsValues = await served.keys.fitsUndo({ connection, prefix });
  const removal = { connection, prefix, confirmed, keepsValues, scope: 'existing' } as const;
  const status = await served.changes.endOf(await served.keys.removePrefixInBatches(removal));
  expect(await stored('/batches/')).toEqual([]);
  await served.changes.undo(status.state === 'done' ? changeOf(status.result) : undefined);
  expect(await stored('/batches/')).toEqual(before);
});

it('a folder that is deleted without its values is listed, and offers no Undo', async () => {
  expect(await removeFolder(await folder('/unkept/'), false)).not.toHaveProperty('change');
  expect(served.changes.journal.state.value[0]).toMatchObject({
    subject: '/unkept/',
    written: 2,
    undo: 'tooLarge',
  });
});

it('a folder of more than 64 MiB does not fit Undo', { tags: ['long'] }, async () => {
  const value = Buffer.alloc(2 ** 20);
  for (let at = 0; at < 64; at++) await put(served.client, { key: bytes(`/large/${at}`), value });
  expect(await served.keys.fitsUndo({ connection, prefix: bytes('/large/') })).toBe(false);
  expect(await served.keys.fitsUndo({ connection, prefix: bytes('/large/1') })).toBe(true);
});

it('the keys of a revoked lease come back only after a review, which says that they have no lease', async () => {
  const { client, changes, jobs } = served;
  const needs = { connections: { client: () => client }, changes: changes.writer, jobs, log: silentLog };
  const area = kept(leasesArea({ ...needs, commands: new CommandLog() }, implementer(silentLog).leases));
  const { id } = await grantLease(client, { ttl: 3600, id: 0n });
  for (const name of ['a', 'b'])
    await put(client, { key: bytes(`/revoked/${name}`), value: bytes(name), lease: id });
  const leases = createRouterClient(area.router, callContext());
  const change = changeOf(await leases.revoke({ connection, id: hexId(id), confirmed: 2 })) ?? '';
  await expect(changes.undo(change)).rejects.toMatchObject({ code: 'LEASE_ENDED' });
  await changes.apply({ kind: 'undo', change, collisions: 'stop' }, (plan) =>
    expect(plan.withoutLease).toBe(2),
  );
  expect(await stored('/revoked/')).toEqual([
    ['/revoked/a', '61', 0n],
    ['/revoked/b', '62', 0n],
  ]);
});
