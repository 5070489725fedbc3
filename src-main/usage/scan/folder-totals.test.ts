import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { Segments } from '../../base/bytes/segments';
import { FolderTotals, type UsageNode } from './folder-totals';

const segments = new Segments([Buffer.from('/')]);
const plain = { keys: 1, liveBytes: 10, historyBytes: 0, writes: 1 };
const nodesIn = (node: UsageNode): UsageNode[] => [node, ...node.children.flatMap(nodesIn)];

it('many keys leave few nodes, with exact totals and every key that stands out', () => {
  const totals = new FolderTotals(segments, 200);
  for (let at = 10_000; at < 20_000; at++) {
    const more = at === 10_007 ? { historyBytes: 5000 } : at === 19_001 ? { writes: 70 } : {};
    totals.addKey(Buffer.from(`/${String(at).slice(0, 2)}/${at}/state`), { ...plain, ...more });
  }
  const nodes = nodesIn(totals.finish());
  const named = (path: string) => nodes.find((node) => toText(node.path) === path);
  expect(nodes.length).toBeLessThan(200);
  expect(named('')).toMatchObject({ keys: 10_000, liveBytes: 100_000, historyBytes: 5000, writes: 10_069 });
  expect(named('/15/')).toMatchObject({ keys: 1000, liveBytes: 10_000 });
  expect(named('/10/10007/state')).toMatchObject({ historyBytes: 5000 });
  expect(named('/19/19001/state')).toMatchObject({ writes: 70 });
});

it('a key that ends with a delimiter is in the folder of its own name', () => {
  const totals = new FolderTotals(segments);
  for (const key of ['a', 'a/', 'a/b', 'a0']) totals.addKey(Buffer.from(key), plain);
  const nodes = nodesIn(totals.finish()).map(({ path, isFolder, keys }) => [toText(path), isFolder, keys]);
  expect(nodes).toEqual([
    ['', true, 4],
    ['a', false, 1],
    ['a/', true, 2],
    ['a/', false, 1],
    ['a/b', false, 1],
    ['a0', false, 1],
  ]);
});
