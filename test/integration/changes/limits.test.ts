import { describe, expect, it, vi } from 'vitest';
import { deleteRange, range } from '../../../src-main/etcd/calls/kv';
import { copy, fill, folder, move, numbered, raw, read, revisionsIn } from '../../support/changes/requests';
import { serveChanges, type ServedChanges } from '../../support/changes/served-changes';
import { scenarioEtcds, startCluster } from '../../support/etcd/etcd';
import { startProxy } from '../../support/etcd/proxies';
import { enableAuth } from '../../support/etcd/secured';
import { forTest } from '../../support/for-test';
import { until } from '../../support/until';

const alice = { name: 'alice', password: 'wonder land' };

async function copiesAtOnce(served: ServedChanges, prefix: string): Promise<void> {
  await fill(served.client, `${prefix}a/`, numbered(4096));
  const done = await served.run(copy(`${prefix}a/`, `${prefix}b/`));
  expect(done).toMatchObject({ writing: { kind: 'transaction' }, result: { written: 4096 } });
  expect(await revisionsIn(served.client, `${prefix}b/`)).toBe(1);
}

/** Runs `action` each time just before a nested transaction is sent. */
function beforeNested({ client }: ServedChanges, action: () => Promise<unknown>): void {
  const call = client.call.bind(client);
  vi.spyOn(client, 'call').mockImplementation(async (method, request, options) => {
    const { success } = request as { success?: { request: { case: string } }[] };
    if (success?.[0]?.request.case === 'requestTxn') await action();
    return call(method, request, options);
  });
}

describe.each(scenarioEtcds())('etcd $version', ({ folder: home }) => {
  async function start(flags: readonly string[] = []) {
    const cluster = await forTest(startCluster({ folder: home, size: 1, flags }));
    return { cluster, served: await forTest(serveChanges(cluster.endpoints)) };
  }

  it('4,096 small keys are one transaction, and one more are batches', async () => {
    const { served } = await start();
    await copiesAtOnce(served, '');
    await fill(served.client, 'a/', { more: 'x' });
    const plan = await served.plan(copy('a/', 'c/'));
    expect(plan.writing).toEqual({ kind: 'batches', batches: 33 });
    await served.changes.check({ plan: plan.plan, rows: { indexes: [7] }, isChecked: false });
    expect((await plan.next()).writing).toEqual({ kind: 'transaction' });
  });

  it(
    'a nested transaction works for a user, and writes no key that the user may only read',
    { tags: ['long'] },
    async () => {
      const { cluster, served: root } = await start();
      await fill(root.client, '/shared/', numbered(300));
      await enableAuth(cluster);
      await cluster.etcdctl([
        '--user=root:secret',
        'role',
        'grant-permission',
        'alices',
        '--prefix',
        'read',
        '/shared/',
      ]);
      const served = await forTest(serveChanges(cluster.endpoints, { user: alice }));
      await copiesAtOnce(served, '/alice/');
      expect(await served.run({ kind: 'delete', source: folder('/shared/') })).toMatchObject({
        writing: { kind: 'transaction' },
        trouble: { failure: { code: 'PERMISSION_DENIED' } },
      });
      expect(await read(served.client, '/shared/')).toEqual(numbered(300));
    },
  );

  it("a nested transaction works through etcd's proxy", { tags: ['long'] }, async () => {
    const { cluster } = await start();
    const served = await forTest(
      serveChanges([`http://${await startProxy(home, 'grpc-proxy', cluster.endpoints)}`]),
    );
    await until('the proxy answers', () => range(served.client, { key: raw('x') }));
    await copiesAtOnce(served, '');
    await fill(served.client, 'large/', numbered(40, 'x'.repeat(50_000)), 10);
    expect(await served.run(copy('large/', 'copy/'))).toMatchObject({
      writing: { kind: 'batches' },
      result: { written: 40 },
    });
  });

  it('a nested transaction respects a full database', { tags: ['long'] }, async () => {
    const { served } = await start(['--quota-backend-bytes=1000000']);
    await fill(served.client, 'a/', numbered(300));
    await until('the database is full', () =>
      fill(served.client, 'large/', numbered(1, 'x'.repeat(200_000))).then(
        () => false,
        () => true,
      ),
    );
    await until('the alarm refuses a small write', () =>
      fill(served.client, 'small', { '': '' }).then(
        () => false,
        () => true,
      ),
    );
    expect(await served.run(copy('a/', 'b/'))).toMatchObject({ trouble: { failure: { code: 'NO_SPACE' } } });
    expect(await read(served.client, 'b/')).toEqual({});
  });

  it('the plan knows the low limits of a server', async () => {
    const { served } = await start(['--max-txn-ops=10', '--max-request-bytes=8000']);
    const cases = [
      [numbered(25), { kind: 'transaction' }, 1],
      [numbered(26), { kind: 'batches', batches: 3 }, 3],
      [numbered(2, 'x'.repeat(3000)), { kind: 'transaction' }, 1],
      [numbered(3, 'x'.repeat(3000)), { kind: 'batches', batches: 3 }, 3],
    ] as const;
    for (const [at, [keys, writing, revisions]] of cases.entries()) {
      await fill(served.client, `${at}/a/`, keys, 1);
      expect(await served.run(copy(`${at}/a/`, `${at}/b/`))).toMatchObject({ state: 'done', writing });
      expect(await read(served.client, `${at}/b/`)).toEqual(keys);
      expect(await revisionsIn(served.client, `${at}/b/`)).toBe(revisions);
    }
    await fill(served.client, 'big/', { a: 'small', b: 'x'.repeat(7900) }, 1);
    const target = `${'long'.repeat(20)}/`;
    expect(await served.run(copy('big/', target))).toMatchObject({
      trouble: { failure: { code: 'REQUEST_TOO_LARGE', data: { key: `${target}b` } } },
    });
    expect(await read(served.client, target)).toEqual({});
  });
});

describe('a nested transaction among other writers', () => {
  async function start() {
    const served = await forTest(serveChanges((await forTest(startCluster({ size: 1 }))).endpoints));
    await fill(served.client, 'a/', numbered(300));
    return served;
  }

  it('writes nothing when one of its keys is put at the last moment', async () => {
    const served = await start();
    beforeNested(served, () => fill(served.client, 'a/', { k000299: 'edited' }));
    const failure = { code: 'KEYS_CHANGED', data: { keys: ['a/k000299'] } };
    expect(await served.run(move('a/', 'b/'))).toMatchObject({ trouble: { failure } });
    expect(await read(served.client, 'b/')).toEqual({});
  });

  it('does not bring back a key that is deleted at the last moment', async () => {
    const served = await start();
    beforeNested(served, () => deleteRange(served.client, { key: raw('a/k000299') }));
    expect(await served.run(move('a/', 'b/'))).toMatchObject({
      result: { written: 299, count: 1, first: 'a/k000299' },
    });
    expect(await read(served.client, 'b/')).toEqual(numbered(299));
  });

  it('goes on in batches when a key between its own keeps changing', { tags: ['long'] }, async () => {
    const served = await start();
    const plan = await served.plan({ kind: 'delete', source: folder('a/') });
    beforeNested(served, () => fill(served.client, 'a/', { k000298x: 'busy' }));
    const { change, ...status } = await served.apply(plan);
    expect(status).toMatchObject({ trouble: { failure: { code: 'RANGE_BUSY' } } });
    const rest = await served.run({ kind: 'resume', change, collisions: 'stop' });
    expect(rest).toMatchObject({ writing: { kind: 'batches' }, result: { written: 300 } });
  });
});
