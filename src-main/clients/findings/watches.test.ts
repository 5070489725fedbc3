import { failsDrill } from '@shared/contract/client-findings';
import { describe, expect, it } from 'vitest';
import type { SeenCall, SeenWatch } from '../../local/relay/traffic/report';
import { base64, change, PREFIX, Scene } from './scene.fixture';

/** A client that watches /app/ on n1 up to revision 40, and then loses that member. */
function afterLoss(by: NonNullable<SeenWatch['end']>['by'] = 'lost', more: Partial<SeenWatch> = {}): Scene {
  const scene = new Scene();
  scene.report();
  const [connection, watch] = [scene.connection('c1', 1), scene.watch('w1', 'c1', more)];
  scene.report({ connections: [connection], watches: [watch] });
  scene.changes = [change('/app/a', 41), change('/other', 42), change('/app/b', 44, 'delete')];
  const at = scene.now;
  scene.report({
    connections: [{ ...connection, end: { at, by: 'node' } }, scene.connection('c2', 2)],
    watches: [{ ...watch, end: { at, by } }],
  });
  return scene;
}

function resume(scene: Scene, more: Partial<SeenWatch> = {}): void {
  scene.report({ watches: [scene.watch('w2', 'c2', { createdRevision: '45', ...more })] });
}

describe('a lost watch', () => {
  it('is a finding after the grace period, and is resolved when it comes back', async () => {
    const scene = afterLoss();
    await scene.pass(9);
    expect(scene.findings.list).toEqual([]);
    expect(scene.findings.recovery()).toMatchObject({ watches: { lost: 1, resumed: 0 }, undecided: 1 });
    await scene.pass(2);
    expect(scene.standing('watch-lost')).toMatchObject([
      { keys: { kind: 'prefix', key: '/app/' }, member: 'n1', revision: '40', cause: 'lost' },
    ]);
    expect(scene.findings.list.map(failsDrill)).toEqual([true]);
    resume(scene, { startRevision: '41' });
    expect(scene.findings.list.map(failsDrill)).toEqual([false]);
    expect(scene.findings.recovery()).toMatchObject({ watches: { lost: 1, resumed: 1 }, undecided: 0 });
  });

  it.each<[string, (scene: Scene, isOut: boolean) => unknown]>([
    ['the cluster has no leader', (scene, isOut) => (scene.hasLeader = !isOut)],
    [
      'the user has cut the client off',
      (scene, isOut) => (isOut ? scene.faulted.add(1) : scene.faulted.clear()),
    ],
  ])('waits while %s, and for as long again', async (_, set) => {
    const scene = afterLoss();
    set(scene, true);
    await scene.pass(30);
    set(scene, false);
    await scene.pass(39);
    expect(scene.standing('watch-lost')).toEqual([]);
    await scene.pass(2);
    expect(scene.standing('watch-lost')).toHaveLength(1);
  });

  it('stays a finding through the next outage, and after the process ends', async () => {
    const scene = afterLoss();
    await scene.pass(11);
    scene.hasLeader = false;
    await scene.pass(2);
    scene.ended.add(1);
    scene.report({ connections: [scene.connection('c2', 2, { end: { at: scene.now, by: 'client' } })] });
    await scene.pass(2);
    expect(scene.standing('watch-lost')).toHaveLength(1);
  });

  it('is none when the client cancelled it, or has ended', async () => {
    const [cancelled, ended] = [afterLoss('client'), afterLoss()];
    ended.ended.add(1);
    ended.report({ connections: [ended.connection('c2', 2, { end: { at: ended.now, by: 'client' } })] });
    for (const scene of [cancelled, ended]) {
      await scene.pass(30);
      expect(scene.findings.list).toEqual([]);
      expect(scene.findings.recovery().undecided).toBe(0);
    }
  });

  it.each<[string, Partial<SeenWatch>]>([
    ['a watch of other keys', { key: base64('/other'), rangeEnd: '' }],
    ['a request that etcd never confirmed', { createdRevision: null }],
  ])('is not replaced by %s', async (_, next) => {
    const scene = afterLoss();
    resume(scene, next);
    await scene.pass(11);
    expect(scene.standing('watch-lost')).toHaveLength(1);
  });

  it('is found when the client gives up after a compaction', async () => {
    const scene = afterLoss();
    resume(scene, { startRevision: '41', end: { at: scene.now + 100, by: 'compaction' } });
    await scene.pass(11);
    expect(scene.standing('watch-lost')).toMatchObject([{ cause: 'compaction', revision: '40' }]);
  });

  it('is none when the process ended while nobody looked', async () => {
    const scene = afterLoss();
    scene.ended.add(1);
    const end = { at: scene.now, by: 'client' } as const;
    scene.now += 60_000;
    scene.electedAt = end.at;
    scene.isFirst = true;
    scene.report({ connections: [scene.connection('c2', 2, { end })] });
    await scene.pass(1);
    expect(scene.findings.list).toEqual([]);
  });

  it('is found at once when the view opens long after the election', () => {
    const scene = afterLoss();
    scene.electedAt = scene.now + 1000;
    scene.now += 60_000;
    scene.isFirst = true;
    scene.report();
    expect(scene.standing('watch-lost')).toHaveLength(1);
  });

  it('is counted once when a first report repeats it', () => {
    const scene = new Scene();
    const watches = [scene.watch('w1', 'c1', { end: { at: 1, by: 'lost' } })];
    scene.report({ connections: [scene.connection('c1', 1)], watches });
    scene.isFirst = true;
    scene.report({ connections: [scene.connection('c1', 1)], watches });
    expect(scene.findings.recovery().watches.lost).toBe(1);
  });

  it('is one finding for thousands of watches', async () => {
    const scene = new Scene();
    const end = { at: 1, by: 'lost' } as const;
    const watches = Array.from({ length: 10_000 }, (_, n) =>
      scene.watch(`w${n}`, 'c1', { key: base64(`/k${n}`), rangeEnd: '', end }),
    );
    scene.report({ connections: [scene.connection('c1', 1), scene.connection('c2', 2)], watches });
    await scene.pass(11);
    expect(scene.findings.list).toMatchObject([{ others: 499 }]);
  });
});

describe('a resumed watch', () => {
  const missedIn = async (scene: Scene) => {
    await scene.pass(4);
    expect(scene.findings.recovery().undecided).toBe(0);
    return scene.standing('missed-revisions');
  };

  it.each<[string, Partial<SeenWatch>, object | null]>([
    ['from now', {}, { isFromNow: true, resumedAt: '46', missed: { first: '41', last: '44', changes: 2 } }],
    ['one revision late', { startRevision: '42' }, { isFromNow: false, missed: { first: '41', last: '41' } }],
    ['from the next revision', { startRevision: '41' }, null],
    ['from an earlier revision', { startRevision: '7' }, null],
    ['from now, with no revision in between', { createdRevision: '40' }, null],
  ])('%s', async (_, next, expected) => {
    const scene = afterLoss();
    resume(scene, next);
    expect(await missedIn(scene)).toMatchObject(expected ? [expected] : []);
  });

  it.each<[string, Partial<SeenWatch>]>([
    ['only other keys changed', { lastRevision: '44' }],
    ['only changes that it filters out were made', { lastRevision: '41', filters: ['delete'] }],
  ])('has missed nothing when %s', async (_, old) => {
    const scene = afterLoss('lost', old);
    resume(scene);
    expect(await missedIn(scene)).toEqual([]);
  });

  const key = (text: string) => ({ key: base64(text), rangeEnd: '' });
  describe.each(['before', 'after'])('with a read %s it', (order) => {
    it.each<[string, Partial<SeenCall>, string[]]>([
      ['of the range', {}, []],
      ['in a transaction', { method: 'Txn', ...key('/lock'), reads: [PREFIX] }, []],
      ['of the range before the last change', { revision: '42' }, ['44']],
      ['of one of the keys', key('/app/a'), ['44']],
      ['of other keys', key('/other'), ['41']],
      ['that failed', { status: 14, revision: null }, ['41']],
    ])('%s', async (_, read, firstMissed) => {
      const scene = afterLoss();
      if (order === 'after') resume(scene);
      await scene.pass(1);
      scene.report({ calls: [scene.call('c2', 'Range', read)] });
      if (order === 'before') resume(scene);
      expect(await missedIn(scene)).toMatchObject(firstMissed.map((first) => ({ missed: { first } })));
      expect(scene.findings.list).toHaveLength(firstMissed.length);
    });
  });

  it('is resolved by a read much later', async () => {
    const scene = afterLoss();
    resume(scene);
    expect(await missedIn(scene)).toHaveLength(1);
    scene.report({ calls: [scene.call('c2', 'Range')] });
    expect(scene.findings.list).toMatchObject([{ resolvedAt: expect.any(String) as unknown }]);
  });

  it('is only advice when the history is compacted', async () => {
    const scene = afterLoss();
    [scene.changes, scene.isCompacted] = [[], true];
    resume(scene);
    expect(await missedIn(scene)).toMatchObject([{ missed: null }]);
    expect(scene.findings.list.some(failsDrill)).toBe(false);
  });

  it('is still judged when the process ends right after it', async () => {
    const scene = afterLoss();
    resume(scene);
    scene.ended.add(1);
    scene.report({ connections: [scene.connection('c2', 2, { end: { at: scene.now, by: 'client' } })] });
    expect(await missedIn(scene)).toHaveLength(1);
  });

  it('is not accused when calls were skipped', async () => {
    const scene = afterLoss();
    scene.report({ skipped: 3 });
    resume(scene);
    expect(await missedIn(scene)).toEqual([]);
  });

  it.each([
    [{ Watch: 1 }, 1],
    [{ Watch: 1, Range: 1 }, 0],
  ])('before anybody looked, on a connection with the calls %o, has %i findings', async (calls, count) => {
    const scene = new Scene();
    scene.changes = [change('/app/a', 41)];
    scene.report({
      connections: [
        scene.connection('c1', 1, { end: { at: 9, by: 'node' } }),
        scene.connection('c2', 2, { calls }),
      ],
      watches: [
        scene.watch('w1', 'c1', { end: { at: 9, by: 'lost' } }),
        scene.watch('w2', 'c2', { requestedAt: 20, createdRevision: '45' }),
      ],
    });
    expect(await missedIn(scene)).toHaveLength(count);
  });
});
