import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { deleteRange, range } from '../../../src-main/etcd/calls/kv';
import { grantLease, revokeLease } from '../../../src-main/etcd/calls/lease';
import {
  compare,
  connection,
  copy,
  fill,
  folder,
  move,
  numbered,
  other,
  raw,
  read,
} from '../../support/changes/requests';
import { serveChanges, type ServedChanges } from '../../support/changes/served-changes';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';

let cluster: TestCluster;
let served: ServedChanges;
const put = (prefix: string, keys: Record<string, string>) => fill(served.client, prefix, keys);
const get = (prefix: string) => read(served.client, prefix);
const lease = async () => (await grantLease(served.client, { ttl: 600 })).id;
const revision = async () => String((await range(served.client, { key: raw('x') })).header?.revision);

beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  served = await serveChanges(cluster.endpoints);
});
afterAll(async () => {
  await served.dispose();
  await cluster.dispose();
});

it('a comparison shows its rows with secrets masked, and writes only the checked ones', async () => {
  await put('cmp/a/', { added: '1', password: 'hunter2', same: 's', skipped: 'new' });
  await put('cmp/b/', { gone: '2', password: 'letmein', same: 's', skipped: 'old' });
  const plan = await served.plan(compare('cmp/a/', 'cmp/b/'));
  expect(plan).toMatchObject({ counts: { new: 1, removed: 1, changed: 2, equal: 1 }, canUndo: true });
  const rows = await served.rows(plan);
  expect(rows.map(({ kind }) => kind)).toEqual(['new', 'removed', 'changed', 'equal', 'changed']);
  expect(rows[4]).toMatchObject({
    before: { preview: { line: 'old' } },
    after: { preview: { line: 'new' } },
  });
  expect(JSON.stringify(rows)).not.toMatch(/hunter2|letmein/);
  const values = await served.changes.values({ plan: plan.plan, index: 2 });
  expect(values.after).toEqual({
    value: new Uint8Array(raw('hunter2')),
    lease: null,
    masked: expect.any(String) as string,
  });

  await served.changes.check({ plan: plan.plan, rows: { indexes: [3, 4] }, isChecked: false });
  expect((await plan.next()).checked).toMatchObject({ changed: 1, equal: 0 });
  const [first, second] = await Promise.all([served.apply(plan), served.apply(plan)]);
  expect(first).toMatchObject({ result: { written: 3, count: 0 }, change: second.change });
  expect(await get('cmp/b/')).toEqual({ added: '1', password: 'hunter2', same: 's', skipped: 'old' });
  expect(served.commands.entries.at(-1)?.line).toContain('put "cmp/b/added" "1"');
  expect(served.commands.entries.at(-1)?.start).not.toContain('hunter2');
});

it('a comparison of a selection removes keys only within that selection', async () => {
  await put('picked/a/', { own: '1', $schema: 'a' });
  await put('picked/b/', { extra: '2', $schema: 'b' });
  const except = { keys: [raw('picked/a/$schema')], folders: [] };
  const selection = { kind: 'listed' as const, keys: [], folders: [raw('picked/')], except };
  await served.run({ ...compare('picked/a/', 'picked/b/'), source: { ...folder('picked/a/'), selection } });
  expect(await get('picked/b/')).toEqual({ own: '1', $schema: 'b' });
});

it('a secret stays hidden when it is renamed to a harmless name', async () => {
  await put('hidden/', { password: 'hunter2' });
  const plan = await served.plan(move('hidden/password', 'hidden/note'));
  expect(JSON.stringify(await served.rows(plan))).not.toContain('hunter2');
});

it.each([
  ['skip', { 'from/b': '2', 'to/a': '1', 'to/b': 'taken' }],
  ['overwrite', { 'to/a': '1', 'to/b': '2' }],
] as const)('a move can %s collisions', async (collisions, expected) => {
  await put(`${collisions}/`, { 'from/a': '1', 'from/b': '2', 'to/b': 'taken' });
  await served.run(move(`${collisions}/from/`, `${collisions}/to/`, collisions));
  expect(await get(`${collisions}/`)).toEqual(expected);
});

it('a move that stops at collisions names them and writes nothing', async () => {
  const keys = { 'from/a': '1', 'from/b': '2', 'to/b': 'taken' };
  await put('stop/', keys);
  const plan = await served.plan(move('stop/from/', 'stop/to/'));
  expect(plan).toMatchObject({ isStopped: true, counts: { new: 1, collision: 1 } });
  await expect(served.apply(plan)).rejects.toMatchObject({
    code: 'KEYS_COLLIDE',
    data: { keys: ['stop/to/b'] },
  });
  expect(await get('stop/')).toEqual(keys);
});

it('a key never moves onto one that was told to stay', async () => {
  await put('stay/', { x: '1', 'in/x': '2' });
  const plan = await served.plan(move('stay/', 'stay/in/'));
  expect(plan.counts).toMatchObject({ new: 2, collision: 0 });
  await served.changes.check({ plan: plan.plan, rows: { indexes: [0] }, isChecked: false });
  expect(await served.apply(plan)).toMatchObject({ trouble: { failure: { code: 'KEYS_CHANGED' } } });
  expect(await get('stay/')).toEqual({ x: '1', 'in/x': '2' });
});

it('an overlapping move is undone over a key that has changed since', async () => {
  const keys = { x: '1', 'in/x': '2' };
  await put('back/', keys);
  const { change } = await served.run(move('back/', 'back/in/'));
  await put('back/', { 'in/in/x': 'edited' });
  await served.run({ kind: 'undo', change, collisions: 'overwrite' });
  expect(await get('back/')).toEqual(keys);
});

it('one transaction writes nothing when a key has changed since the plan', async () => {
  await put('late/', { a: '1', b: '2' });
  const plan = await served.plan({ kind: 'delete', source: folder('late/') });
  await put('late/', { b: 'edited' });
  const failure = { code: 'KEYS_CHANGED', data: { count: 1, keys: ['late/b'] } };
  expect(await served.apply(plan)).toMatchObject({ trouble: { failure } });
  expect(await get('late/')).toEqual({ a: '1', b: 'edited' });
});

it('a copy keeps leases within a cluster, and a second copy into the folder copies no copy', async () => {
  const id = await lease();
  await put('own/', { a: `1@${id}`, b: '2' });
  await served.run(copy('own/', 'own/old/'));
  await deleteRange(served.client, { key: raw('own/old/b') });
  expect(await served.run(copy('own/', 'own/old/'))).toMatchObject({ result: { written: 1 } });
  expect(await get('own/old/')).toEqual({ a: `1@${id}`, b: '2' });
});

it('a copy to another cluster says that it drops leases', async () => {
  const second = await forTest(startCluster({ size: 1 }));
  const both = await forTest(serveChanges(cluster.endpoints, { others: second.endpoints }));
  await put('far/', { a: `1@${await lease()}`, b: '2' });
  const plan = await both.plan({ ...copy('far/', ''), target: { connection: other, prefix: raw('near/') } });
  expect(plan.withoutLease).toBe(1);
  await both.apply(plan);
  expect(await read(both.otherClient, 'near/')).toEqual({ a: '1', b: '2' });
});

it('keys get a lease, unless it does not exist', async () => {
  const id = await lease();
  await put('leased/', { a: '1', b: `2@${id}` });
  const request = { kind: 'lease', source: folder('leased/') } as const;
  expect(await served.run({ ...request, lease: id.toString(16) })).toMatchObject({ result: { written: 1 } });
  expect(await get('leased/')).toEqual({ a: `1@${id}`, b: `2@${id}` });
  await expect(served.plan({ ...request, lease: 'dead' })).rejects.toMatchObject({ code: 'LEASE_NOT_FOUND' });
});

it('a restore brings back living leases, and says which keys lose theirs', async () => {
  const [living, ended] = [await lease(), await lease()];
  await put('past/', { a: `1@${living}`, b: `2@${ended}` });
  const source = { ...folder('past/'), revision: await revision() };
  await revokeLease(served.client, ended);
  await put('past/', { a: '1', newer: '3' });
  const plan = await served.plan({ ...compare('past/', 'past/'), kind: 'restore', source });
  expect(plan.withoutLease).toBe(1);
  await served.apply(plan);
  expect(await get('past/')).toEqual({ a: `1@${living}`, b: '2' });
});

it('edits put, delete and go back to a revision, and an outdated one collides', async () => {
  await put('edit/', { back: 'then', deleted: 'x', outdated: 'x' });
  const then = { revision: await revision() };
  await put('edit/', { back: 'now', created: 'x', outdated: 'newer' });
  const edits = [
    { key: raw('edit/put'), value: raw('y'), modRevision: '0' },
    { key: raw('edit/outdated'), value: raw('y'), modRevision: then.revision },
    { key: raw('edit/deleted'), value: null },
    { key: raw('edit/created'), value: then },
    { key: raw('edit/back'), value: then },
  ];
  await served.run({ kind: 'edit', connection, edits, collisions: 'skip' });
  expect(await get('edit/')).toEqual({ back: 'then', outdated: 'newer', put: 'y' });
});

it('a file is imported, and compared with another file', async () => {
  const fileOf = (name: string, text: string) => {
    const path = join(served.folder, name);
    writeFileSync(path, text);
    return { kind: 'file', file: { path, name }, format: 'yaml', prefix: raw('') } as const;
  };
  const [before, after] = [fileOf('a.yaml', 'a: 1\nb: 2\n'), fileOf('b.yaml', 'b: 3\nc: 4\n')];
  await served.run({ ...compare('', 'file/'), kind: 'import', source: before });
  expect(await get('file/')).toEqual({ a: '1', b: '2' });
  expect(await served.plan({ kind: 'diff', before, after })).toMatchObject({
    counts: { removed: 1, changed: 1, new: 1 },
    writing: { kind: 'readOnly' },
  });
});

it('a few keys are found in a large folder', async () => {
  await put('sparse/all/', numbered(600));
  await put('sparse/few/', { ...numbered(20, 'other'), k000599: 'v599', z: 'z' });
  const { counts } = await served.plan(compare('sparse/few/', 'sparse/all/', false));
  expect(counts).toMatchObject({ changed: 20, equal: 1, new: 1 });
});

it('a read-only connection can plan but not apply', async () => {
  const reader = await forTest(serveChanges(cluster.endpoints, { access: 'read-only' }));
  await put('ro/', { a: '1' });
  const plan = await reader.plan({ kind: 'delete', source: folder('ro/') });
  expect(plan.writing).toEqual({ kind: 'readOnly' });
  await expect(reader.apply(plan)).rejects.toMatchObject({ code: 'READ_ONLY' });
});

it('neither a plan nor an undo reaches another cluster at the same connection', async () => {
  const second = await forTest(startCluster({ size: 1 }));
  const moved = await forTest(serveChanges(cluster.endpoints));
  await put('lineage/a/', { x: '1' });
  const { change } = await moved.run(copy('lineage/a/', 'lineage/b/'));
  const plan = await moved.plan(copy('lineage/a/', 'lineage/c/'));
  moved.client.reconnect({ endpoints: second.endpoints });
  await fill(moved.client, 'lineage/b/', { x: '1' });
  expect(await moved.apply(plan)).toMatchObject({ trouble: { failure: { code: 'OTHER_CLUSTER' } } });
  await expect(moved.undo(change)).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
  expect(await read(moved.client, 'lineage/')).toEqual({ 'b/x': '1' });
});
