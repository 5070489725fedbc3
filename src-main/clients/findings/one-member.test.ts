import { describe, expect, it } from 'vitest';
import { Scene } from './scene.fixture';

describe('a client of one member', () => {
  it('is named after ten seconds, and no longer once it reaches another', async () => {
    const scene = new Scene();
    scene.report({ connections: [scene.connection('c1', 1)] });
    await scene.pass(9);
    expect(scene.findings.list).toEqual([]);
    await scene.pass(1);
    expect(scene.standing('one-member')).toMatchObject([{ member: 'n1', members: 3, retries: 0 }]);
    scene.report({ connections: [scene.connection('c2', 2)] });
    expect(scene.findings.list).toEqual([]);
  });

  it('is proven to know no other when it keeps trying a member that is down', async () => {
    const scene = new Scene();
    scene.report({ connections: [scene.connection('c1', 1)] });
    scene.down.add('n1');
    const attempt = () => ({
      connections: [scene.connection(`c${scene.now}`, 1, { end: { at: scene.now, by: 'node' } })],
    });
    await scene.pass(0.5, attempt);
    expect(scene.findings.list).toEqual([]);
    await scene.pass(0.5, attempt);
    expect(scene.standing('one-member')).toMatchObject([{ retries: 4 }]);
  });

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
