import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Failure } from '../../../src-main/base/failure';
import { compare, copy, fill, move, numbered, read } from '../../support/changes/requests';
import { serveChanges, type ServedChanges } from '../../support/changes/served-changes';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';

let cluster: TestCluster;
const KEYS = numbered(100);
const unanswered = () => new Failure('OUTCOME_UNKNOWN', { endpoint: '', action: 'Txn', because: [] });

beforeAll(async () => {
  cluster = await startCluster({ size: 1, flags: ['--max-txn-ops=10'] });
});
afterAll(() => cluster.dispose());

async function start(prefix: string, keys = KEYS) {
  const served = await forTest(serveChanges(cluster.endpoints));
  await fill(served.client, prefix, keys, 10);
  return served;
}

/** Lets `around` handle each transaction that writes, with its number from 0. */
function onWrites({ client }: ServedChanges, around: <T>(at: number, send: () => Promise<T>) => Promise<T>) {
  const call = client.call.bind(client);
  let count = 0;
  return vi.spyOn(client, 'call').mockImplementation((method, request, options) => {
    const send = () => call(method, request, options);
    return 'success' in request ? around(count++, send) : send();
  });
}

it.each([5, 100])(
  'a move of %i keys settles writes without an answer, whether they arrived or not',
  async (count) => {
    const served = await start(`lost${count}/a/`, numbered(count));
    onWrites(served, async (at, send) => {
      if (at === 0) throw unanswered();
      const answer = await send();
      if (at === 1) throw unanswered();
      return answer;
    });
    const { change, ...status } = await served.run(move(`lost${count}/a/`, `lost${count}/b/`));
    expect(status).toMatchObject({ result: { written: count, count: 0 } });
    await served.undo(change);
    expect(await read(served.client, `lost${count}/a/`)).toEqual(numbered(count));
  },
);

it('batches leave a key that has changed, and going on can take it along', async () => {
  const served = await start('late/a/');
  const plan = await served.plan(move('late/a/', 'late/b/'));
  await fill(served.client, 'late/a/', { k000050: 'edited' });
  const { change, ...status } = await served.apply(plan);
  expect(status).toMatchObject({ result: { written: 99, count: 1, first: 'late/a/k000050' } });
  await served.run({ kind: 'resume', change, collisions: 'overwrite' });
  expect(await read(served.client, 'late/b/')).toEqual({ ...KEYS, k000050: 'edited' });
  expect(served.journal.state.value.map(({ state, written }) => [state, written])).toEqual([
    ['done', 1],
    ['done', 99],
  ]);
});

it('a copy into an empty folder overwrites no key that appears there meanwhile', async () => {
  const served = await start('vacant/a/');
  const appeared = { k000080: 'theirs', k000090x: 'between' };
  const other = await forTest(serveChanges(cluster.endpoints));
  onWrites(served, async (at, send) => {
    if (at < 4) await fill(other.client, 'vacant/b/', appeared);
    return send();
  });
  expect(await served.run(copy('vacant/a/', 'vacant/b/'))).toMatchObject({
    result: { written: 99, count: 1 },
  });
  expect(await read(served.client, 'vacant/b/')).toEqual({ ...KEYS, ...appeared });
});

it('a cancelled change counts exactly, and goes on after a restart from private files without previous values', async () => {
  const served = await start('cancel/a/');
  await fill(served.client, 'cancel/b/', numbered(100, 'previous'), 10);
  onWrites(served, (at, send) => {
    if (at === 5) void served.jobs.cancel(served.jobs.state.value.jobs[0]?.id ?? '');
    return send();
  });
  const { change, state } = await served.run(compare('cancel/a/', 'cancel/b/'));
  expect(state).toBe('cancelled');
  const written = Object.values(await read(served.client, 'cancel/b/')).filter((text) =>
    text.startsWith('v'),
  ).length;

  const saved = join(served.journal.folder, change);
  expect(statSync(saved).mode & 0o077).toBe(0);
  for (const name of readdirSync(saved)) {
    expect(statSync(join(saved, name)).mode & 0o077).toBe(0);
    expect(readFileSync(join(saved, name), 'latin1')).not.toContain('previous');
  }
  const next = await forTest(serveChanges(cluster.endpoints, { folder: served.folder }));
  expect(next.journal.state.value).toMatchObject([
    { id: change, state: 'incomplete', written, undo: 'earlierRun' },
  ]);
  const rest = await next.run({ kind: 'resume', change, collisions: 'stop' });
  expect(rest).toMatchObject({ result: { written: 100 - written } });
  expect(await read(next.client, 'cancel/b/')).toEqual(KEYS);
  expect(readdirSync(next.journal.folder)).toEqual([]);
});

it('a change whose last writes cannot be settled says so, and is undone as far as it came', async () => {
  const served = await start('down/a/');
  const spy = onWrites(served, async (at, send) => {
    if (at > 2) throw unanswered();
    const answer = await send();
    if (at < 2) return answer;
    spy.mockRejectedValue(new Failure('NO_ENDPOINT', { endpoints: [], because: [] }));
    throw unanswered();
  });
  const { change, ...status } = await served.run(move('down/a/', 'down/b/'));
  expect(status).toMatchObject({ trouble: { failure: { code: 'OUTCOME_UNKNOWN' } } });
  expect(served.journal.find(change)?.change.state).toBe('cutShort');
  spy.mockRestore();
  await served.undo(change);
  expect(await read(served.client, 'down/a/')).toEqual(KEYS);
  expect(await read(served.client, 'down/b/')).toEqual({});
  expect(served.journal.find(change)?.change).toMatchObject({ state: 'done', undo: 'undone' });
});
