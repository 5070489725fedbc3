import { readdirSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { compact, deleteOperation, putOperation, range } from '../../../src-main/etcd/calls/kv';
import { grantLease, revokeLease } from '../../../src-main/etcd/calls/lease';
import { connection, copy, fill, folder, numbered, raw, read } from '../../support/changes/requests';
import { serveChanges, type ServedChanges } from '../../support/changes/served-changes';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { enableAuth } from '../../support/etcd/secured';
import { forTest } from '../../support/for-test';

let cluster: TestCluster;
let served: ServedChanges;
const get = (prefix: string) => read(served.client, prefix);
const undoOf = ({ journal }: ServedChanges, id: string | null) => journal.find(id ?? '')?.change.undo;

async function save(key: string, value: string, through = served, partOf?: string): Promise<string> {
  const success = [putOperation({ key: raw(key), value: raw(value) })];
  return (await through.writer.commit(connection, 'put', { success }, { partOf })).change ?? '';
}

beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  served = await serveChanges(cluster.endpoints);
});
afterAll(async () => {
  await served.dispose();
  await cluster.dispose();
});

it('a delete is undone after a compaction, with its leases, and the undo is undone', async () => {
  const keys = {
    ...numbered(200, 'x'.repeat(500)),
    leased: `1@${(await grantLease(served.client, { ttl: 600 })).id}`,
  };
  await fill(served.client, 'gone/', keys);
  const { change } = await served.run({ kind: 'delete', source: folder('gone/') });
  await compact(served.client, {
    revision: (await range(served.client, { key: raw('x') })).header?.revision ?? 0n,
  });
  const undo = await served.undo(change);
  expect(await get('gone/')).toEqual(keys);
  expect(undoOf(served, change)).toBe('undone');
  await served.undo(undo.change);
  expect(await get('gone/')).toEqual({});
  expect(undoOf(served, change)).toBe('possible');
  // Previous values are in files without a name.
  expect(readdirSync(served.journal.folder)).toEqual([]);
});

it('saves are undone one after the other, but not out of turn', async () => {
  const [first, second] = [await save('turn/a', '1'), await save('turn/a', '2')];
  await expect(served.undo(first)).rejects.toMatchObject({
    code: 'KEYS_CHANGED',
    data: { keys: ['turn/a'] },
  });
  await served.undo(second);
  expect(await get('turn/')).toEqual({ a: '1' });
  await served.undo(first);
  expect(await get('turn/')).toEqual({});
});

it('a reviewed undo can leave the keys that have changed since', async () => {
  await fill(served.client, 'part/a/', { x: '1', y: '2' });
  const { change } = await served.run(copy('part/a/', 'part/b/'));
  await save('part/b/y', 'edited');
  await served.run({ kind: 'undo', change, collisions: 'skip' });
  expect(await get('part/b/')).toEqual({ y: 'edited' });
  expect(undoOf(served, change)).toBe('possible');
});

it('an undo refuses when a lease has ended, and a reviewed one does without it', async () => {
  const { id } = await grantLease(served.client, { ttl: 600 });
  await fill(served.client, 'ended/', { a: `1@${id}` });
  const { change } = await served.run({ kind: 'delete', source: folder('ended/') });
  await revokeLease(served.client, id);
  await expect(served.undo(change)).rejects.toMatchObject({
    code: 'LEASE_ENDED',
    data: { keys: ['ended/a'] },
  });
  await served.run({ kind: 'undo', change, collisions: 'stop' });
  expect(await get('ended/')).toEqual({ a: '1' });
});

it('the branch of a transaction that ran is undone, with its ranges and nested parts', async () => {
  const keys = { 'range/a': '1', 'range/b': '2', kept: '3' };
  await fill(served.client, 'txn/', keys);
  const inner = { success: [putOperation({ key: raw('txn/kept'), value: raw('4'), ignoreLease: true })] };
  const { change } = await served.writer.commit(connection, 'txn', {
    success: [
      deleteOperation({ key: raw('txn/range/'), rangeEnd: raw('txn/range0') }),
      { request: { case: 'requestTxn', value: inner } },
    ],
    failure: [putOperation({ key: raw('txn/never') })],
  });
  expect(served.journal.state.value[0]).toMatchObject({
    id: change,
    subject: 'txn/',
    written: 3,
    state: 'done',
  });
  await served.undo(change ?? '');
  expect(await get('txn/')).toEqual(keys);
});

it('writes that are part of one change are undone together', async () => {
  const first = await save('parts/b', '1');
  expect(await save('parts/a', '2', served, first)).toBe(first);
  await served.undo(first);
  expect(await get('parts/')).toEqual({});
});

it('a change beyond the budget says so in its plan, and newer changes push older ones out', async () => {
  const small = await forTest(serveChanges(cluster.endpoints, { budget: { bytes: 5000, changes: 3 } }));
  await fill(small.client, 'budget/', numbered(10, 'x'.repeat(1000)));
  const plan = await small.plan({ kind: 'delete', source: folder('budget/') });
  expect(plan.canUndo).toBe(false);
  expect((await small.changes.values({ plan: plan.plan, index: 9 })).before?.value).toHaveLength(1001);
  const { change } = await small.apply(plan);
  expect(await get('budget/')).toEqual({});
  await expect(small.undo(change)).rejects.toMatchObject({ code: 'CANNOT_UNDO' });

  const ids = [];
  for (const name of 'abc') ids.push(await save(`budget/${name}`, 'x'.repeat(2000), small));
  expect([change, ...ids].map((id) => undoOf(small, id))).toEqual([
    undefined,
    undefined,
    'possible',
    'possible',
  ]);
});

it('a user who may only write can still save', async () => {
  const secured = await forTest(startCluster({ size: 1 }));
  await enableAuth(secured);
  await secured.etcdctl(['--user=root:secret', 'role', 'grant-permission', 'alices', 'write', 'inbox']);
  const alice = await forTest(
    serveChanges(secured.endpoints, { user: { name: 'alice', password: 'wonder land' } }),
  );
  // Older servers return the previous value to such a user, too.
  expect(undoOf(alice, await save('inbox', 'x', alice))).toMatch(/^(unreadable|possible)$/);
  expect(await secured.etcdctl(['--user=root:secret', 'get', 'inbox'])).toContain('inbox\nx');
});

it('the undo of a move shows a newer value that it would discard', async () => {
  await fill(served.client, 'left/', { a: 'mine' });
  const { change } = await served.run({
    kind: 'move',
    source: folder('left/'),
    to: raw('right/'),
    collisions: 'stop',
  });
  await fill(served.client, 'right/', { a: 'theirs' });
  const { plan, close } = await served.plan({ kind: 'undo', change, collisions: 'stop' });
  const { after, from } = await served.changes.values({ plan, index: 0 });
  const texts = [after?.value, from?.key, from?.before?.value].map((bytes) => String(Buffer.from(bytes)));
  expect(texts).toEqual(['mine', 'right/a', 'theirs']);
  await close();
});
