import { describe, expect, it } from 'vitest';
import { Scene } from './scene.fixture';
import { isoAt } from './suspicion';

describe('a client of one member', () => {
  it('is named after ten seconds, and no longer once it reaches another', async () => {
    const scene = new Scene();
    scene.report({ connections: [scene.connection('c1', 1)] });
    await scene.pass(9);
    expect(scene.findings.list).toEqual([]);
    await scene.pass(1);
    expect(scene.standing('one-member')).toMatchObject([{ member: 'n1', members: 3, strandedAt: null }]);
    scene.report({ connections: [scene.connection('c2', 2)] });
    expect(scene.findings.list).toEqual([]);
  });

  it.each([
    ['busy', true, 1],
    ['idle', false, 0],
  ])('that is %s when the member dies is stranded: %s', async (_, isBusy, count) => {
    const scene = new Scene();
    const connection = scene.connection('c1', 1);
    scene.report({ connections: [connection] });
    await scene.pass(2, () => ({ connections: isBusy ? [connection] : [] }));
    scene.down.add('n1');
    const end = { at: scene.now, by: 'node' } as const;
    scene.report({ connections: [{ ...connection, end }] });
    await scene.pass(9);
    expect(scene.findings.list).toEqual([]);
    await scene.pass(2);
    expect(scene.standing('one-member')).toMatchObject(Array(count).fill({ strandedAt: isoAt(end.at) }));
  });

  it.each(['node', 'client'] as const)(
    'is known to have lost it for a while, if the %s hung up',
    async (by) => {
      const scene = new Scene();
      const connection = scene.connection('c1', 1);
      scene.report({ connections: [connection] });
      await scene.pass(11);
      expect(scene.standing('one-member')).toMatchObject([{ lostAt: null }]);
      scene.down.add('n1');
      scene.report({ connections: [{ ...connection, end: { at: scene.now, by } }] });
      await scene.pass(8);
      scene.down.clear();
      scene.report({ connections: [scene.connection('c2', 1)] });
      expect(scene.standing('one-member')).toMatchObject([
        { lostAt: expect.any(String) as string, strandedAt: null },
      ]);
    },
  );

  it.each([
    ['in a cluster of one', 1, {}],
    ['that connected for a moment', 3, { end: { at: 50, by: 'client' } }],
    ['whose process is unknown', 3, { process: null }],
  ] as const)('%s has no finding', async (_, size, more) => {
    const scene = new Scene();
    scene.size = size;
    scene.report({ connections: [scene.connection('c1', 1, more)] });
    await scene.pass(60);
    expect(scene.findings.list).toEqual([]);
  });
});
