import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { LocalNode } from '../node/node';
import { joinInTurn, startAll } from './join-in-turn';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function nodeOf(name: string, joins: 'voter' | 'learner' | null, lives = false) {
  return { name, lives, serves: !joins, record: { joins }, dataFolder: `/nowhere/${name}` };
}
const asNodes = (...nodes: readonly ReturnType<typeof nodeOf>[]) => nodes as unknown as LocalNode[];

it('nodes that are to join wait for one that was joining when the app was killed', async () => {
  const [n1, n2, n3] = [nodeOf('n1', 'voter'), nodeOf('n2', 'voter', true), nodeOf('n3', null)];
  const started: string[] = [];
  const done = startAll(asNodes(n1, n2, n3), (nodes) => {
    for (const node of nodes) {
      started.push(node.name);
      Object.assign(node, { lives: true });
    }
    return Promise.resolve();
  });
  await vi.advanceTimersByTimeAsync(5000);
  expect(started).toEqual(['n2', 'n3']);
  n2.record.joins = null;
  await vi.advanceTimersByTimeAsync(1000);
  expect(started).toEqual(['n2', 'n3', 'n1']);
  n1.record.joins = null;
  await vi.advanceTimersByTimeAsync(1000);
  await done;
});

it('nobody waits for a node to join once the only voter has ended', async () => {
  const [n1, n2] = [nodeOf('n1', null, true), nodeOf('n2', 'voter', true)];
  const failed = vi.fn();
  startAll(asNodes(n1, n2), () => Promise.resolve()).catch(failed);
  await vi.advanceTimersByTimeAsync(5000);
  expect(failed).not.toHaveBeenCalled();
  Object.assign(n1, { lives: false, serves: false });
  await vi.advanceTimersByTimeAsync(1000);
  expect(failed).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ code: 'NODE_NOT_JOINED' }));
});

it('a new node is not started when too few voters could start to take it in', async () => {
  const n1 = { ...nodeOf('n1', null), serves: false };
  const n2 = { ...nodeOf('n2', null, true), serves: false };
  const gone = new Error('n1 has no data');
  const start = vi.fn(() => Promise.reject(gone));
  await expect(startAll(asNodes(n1, n2, nodeOf('n3', 'voter')), start)).rejects.toBe(gone);
  expect(start).toHaveBeenCalledExactlyOnceWith([n1, n2]);
});

it('a node that stays a learner joins after the voters', async () => {
  const nodes = asNodes(nodeOf('n1', 'learner'), nodeOf('n2', 'voter'), nodeOf('n3', 'voter'));
  const started: string[] = [];
  const all = [...nodes, ...asNodes(nodeOf('n4', null, true))];
  await joinInTurn(nodes, all, ({ name }) => Promise.resolve(void started.push(name)));
  expect(started).toEqual(['n2', 'n3', 'n1']);
});
