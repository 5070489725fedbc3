import { describe, expect, it } from 'vitest';
import type { SeenCall } from '../../local/relay/traffic/report';
import { base64, PREFIX, Scene } from './scene.fixture';

const key = (text: string) => ({ key: base64(text), rangeEnd: '' });
const MODE = key('/app/mode');

function connected(): Scene {
  const scene = new Scene();
  scene.report({ connections: [scene.connection('c1', 1)] });
  return scene;
}

/** The reads of one report, at 20 a second. */
function reads(scene: Scene, range = MODE): SeenCall[] {
  return [0, 50, 100, 150, 200].map((ms) =>
    scene.call('c1', 'Range', { ...range, startedAt: scene.now + ms }),
  );
}

describe('polling', () => {
  it('is found after five seconds, with its rate, and resolved when it stops', async () => {
    const scene = connected();
    await scene.pass(4, () => ({ calls: reads(scene) }));
    expect(scene.standing('polling')).toEqual([]);
    await scene.pass(2, () => ({ calls: reads(scene) }));
    expect(scene.standing('polling')).toMatchObject([
      { keys: { kind: 'key', key: '/app/mode' }, reads: 119, forMs: 5950 },
    ]);
    await scene.pass(6);
    expect(scene.standing('polling')).toEqual([]);
  });

  it.each<[string, (scene: Scene) => SeenCall[]]>([
    ['read, modify and write', (scene) => [...reads(scene), scene.call('c1', 'Put', MODE)]],
    ['a listing that it adds to', (scene) => [...reads(scene, PREFIX), scene.call('c1', 'Put', MODE)]],
    ['a queue that it empties', (scene) => [...reads(scene), scene.call('c1', 'DeleteRange')]],
    ['reads for a transaction', (scene) => [...reads(scene), scene.call('c1', 'Txn', key('/other'))]],
    ['paging', (scene) => [scene.call('c1', 'Range', { key: base64(`/app/${scene.now}`) })]],
    ['a check once a second', (scene) => (scene.now % 1000 === 0 ? [scene.call('c1', 'Range')] : [])],
    ['a burst now and then', (scene) => (scene.now % 8000 < 1000 ? reads(scene) : [])],
    ['retries of a read that fails', (scene) => [scene.call('c1', 'Range', { status: 14 })]],
  ])('is not %s', async (_, calls) => {
    const scene = connected();
    await scene.pass(30, () => ({ calls: calls(scene) }));
    expect(scene.findings.list.filter(({ evidence }) => evidence.kind === 'polling')).toEqual([]);
  });

  it('is not found in a client that also watches the key', async () => {
    const scene = connected();
    scene.report({ watches: [scene.watch('w1', 'c1')] });
    await scene.pass(10, () => ({ calls: reads(scene) }));
    expect(scene.standing('polling')).toEqual([]);
  });

  it('is found in a client that writes other keys', async () => {
    const scene = connected();
    await scene.pass(10, () => ({ calls: [...reads(scene), scene.call('c1', 'Put', key('/beat'))] }));
    expect(scene.standing('polling')).toHaveLength(1);
  });
});
