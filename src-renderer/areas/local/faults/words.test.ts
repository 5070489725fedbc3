import { expect, it } from 'vitest';
import type { LinkFault } from '@shared/contract/links';
import { isApart } from '@shared/local/sides';
import { faultText } from '../../../words/faults';
import { linkTrouble, sidesOf } from './words';
import { killed, sampleCluster, up } from '../../../members/sample';

const at = '2026-12-21T04:00:00.000Z';
const split: LinkFault = { kind: 'split', groups: [['n1'], ['n2', 'n3']] };
const slow: LinkFault = {
  kind: 'link',
  from: 'n1',
  to: 'n2',
  bothWays: false,
  trouble: { kind: 'slow', delayMs: 200, jitterMs: 50, bytesPerSecond: 10_000 },
};

it.each([
  [{ kind: 'cut-off', node: 'n2' } satisfies LinkFault, 'n2 is cut off'],
  [
    { kind: 'cut-off', node: 'n2', flap: { upMs: 2000, downMs: 500 } } satisfies LinkFault,
    'Links of n2: 2 s up, 500 ms down',
  ],
  [split, 'Split: n1 | n2, n3'],
  [slow, 'n1 → n2: 200 ms to 250 ms, 10 kB/s'],
  [{ ...slow, bothWays: true }, 'n1 ↔ n2: 200 ms to 250 ms, 10 kB/s'],
])('a fault is told in a line', (fault, text) => {
  expect(faultText(fault)).toBe(text);
});

it('the side with most of the voters has the quorum, and of even halves none has', () => {
  const { nodes } = sampleCluster([up, up, up]);
  expect(sidesOf(split, nodes, 3)).toEqual([
    { names: ['n2', 'n3'], up: 2, hasQuorum: true },
    { names: ['n1'], up: 1, hasQuorum: false },
  ]);
  const halves: LinkFault = { kind: 'split', groups: [['n1'], ['n2']] };
  expect(sidesOf(halves, nodes.slice(0, 2), 2).map(({ hasQuorum }) => hasQuorum)).toEqual([false, false]);
  expect(sidesOf(split, sampleCluster([up, up, killed]).nodes, 3)[0]).toMatchObject({
    up: 1,
    hasQuorum: false,
  });
  expect(sidesOf(split, nodes, 4)[0]).toMatchObject({ up: 2, hasQuorum: false });
});

it.each(['isLearner', 'isRemoved'])('a node with %s gives its side no quorum', (flag) => {
  const nodes = sampleCluster().nodes.map((node) => ({ ...node, [flag]: node.name === 'n3' }));
  expect(sidesOf(split, nodes, 2)[0]).toEqual({ names: ['n2', 'n3'], up: 1, hasQuorum: false });
});

it('a cluster is apart while nodes that run do not reach each other', () => {
  const faults = [{ id: 'f', at, fault: split }];
  expect(isApart(sampleCluster([up, up, up], { faults }))).toBe(true);
  expect(isApart(sampleCluster([killed, up, up], { faults }))).toBe(false);
  expect(isApart(sampleCluster())).toBe(false);
});

it('a link is cut or slow only in its own direction', () => {
  const cluster = sampleCluster([up, up, up], { faults: [{ id: 'f', at, fault: slow }] });
  expect(linkTrouble(cluster, 'n1', 'n2')).toEqual({ isCut: false, text: '200 ms to 250 ms, 10 kB/s' });
  expect(linkTrouble(cluster, 'n2', 'n1')).toBeNull();
});

it('a node is not cut off from itself', () => {
  const faults = [{ id: 'f', at, fault: { kind: 'cut-off', node: 'n3' } as const }];
  expect(linkTrouble(sampleCluster([up, up, up], { faults }), 'n3', 'n3')).toBeNull();
});
