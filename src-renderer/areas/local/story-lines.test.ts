import type { Cluster } from '@shared/contract/local';
import type { MembersState } from '@shared/contract/members';
import type { NodeState } from '@shared/contract/nodes';
import { expect, it } from 'vitest';
import {
  killed,
  leaderlessAnswers,
  sampleCluster,
  sampleList,
  sampleMembers,
  sampleNode,
  sampleRow,
  unreachable,
  up,
  withHealth,
} from '../../members/sample';
import { storyLines } from './story-lines';

function linesOf(cluster: Cluster, state: MembersState = leaderlessAnswers(cluster)): string[] {
  return storyLines(cluster, withHealth(state, { cluster })).map(({ text }) => text);
}
const stopped: NodeState = { kind: 'stopped' };
const silent = sampleMembers(
  [0, 1, 2].map((index) => sampleRow(index, unreachable)),
  { leader: null },
);

it('claims nothing about nodes that run until their health is known', () => {
  expect(storyLines(sampleCluster(), null).map(({ text }) => text)).toEqual(['Asking the nodes…']);
});

it.each([
  ['2 nodes are running but do not answer. Check their logs.', sampleCluster([up, up, killed])],
  ['Stopping…', sampleCluster([up, stopped, stopped], { busy: 'stopping' })],
  ['Starting…', sampleCluster([stopped], { busy: 'starting' })],
  [
    'No node is running, and the data of n2 is gone.',
    sampleCluster([stopped, { ...stopped, isDataGone: true }]),
  ],
])('counts no failures after "%s"', (text, cluster) => {
  expect(linesOf(cluster, silent)).toEqual([text]);
});

it('does not say that no node is up, because a learner may be', () => {
  expect(linesOf(sampleCluster([up, killed, killed]), silent)[1]).toBe(
    'No voting member is serving requests',
  );
});

it('says why a node that answers is not counted as up', () => {
  const reason = { trouble: 'stalled', detail: '' } as const;
  const cluster = sampleCluster([up, up, { ...up, kind: 'unhealthy', reason, failure: null }]);
  expect(linesOf(cluster, sampleMembers())).toEqual([
    'n1 leads (term 7)',
    '2 of 3 up; one more failure loses quorum',
    'n3 is stalled and does not count',
  ]);
});

it('says of members that run elsewhere that nobody knows whether they are up', () => {
  const state = sampleMembers(undefined, { list: sampleList('n1', 'n2', 'n3', 'n4') });
  expect(linesOf(sampleCluster(), state).slice(1)).toEqual([
    'At least 3 of 4 up; one more failure may lose quorum',
    '1 more member runs outside Quorate, or not at all',
  ]);
});

it('reports a learner that was added by hand, and says that it holds up a change of etcd', () => {
  const list = [
    ...sampleList('n1'),
    { memberId: 'ff', name: '', isLearner: true, peerUrls: [], clientUrls: [], node: null },
  ];
  const etcdBefore = { version: '3.5.30', path: '/opt/etcd' };
  const cluster = sampleCluster([up], { etcdBefore, version: '3.6.16' });
  expect(linesOf(cluster, sampleMembers(undefined, { list })).slice(2)).toEqual([
    '1 learner runs outside Quorate, or not at all',
    expect.stringContaining('must run etcd 3.6.16 too'),
  ]);
});

it.each([
  ['At least 1 of 3 up, 2 needed: start or resume 1 more node', [up, killed], ['n1', 'n2', 'x']],
  ['1 of 2 up, 2 needed: the nodes in Quorate are too few for a quorum', [up], ['n1', 'x']],
])('proposes to start a node only when that can bring a quorum: %s', (advice, states, names) => {
  const cluster = sampleCluster(states);
  expect(linesOf(cluster, { ...leaderlessAnswers(cluster), list: sampleList(...names) })[1]).toBe(advice);
});

const paused: NodeState = { ...up, kind: 'paused' };
const reason = { trouble: 'data-corrupt', detail: '' } as const;
const damaged: NodeState = { kind: 'exited', how: 'itself', code: 2, at: killed.at, reason, tail: [] };
const deleted: NodeState = { kind: 'stopped', isDataGone: true };
it.each([
  ['A quorum takes 2 of 3: heal the links, and start or resume 1 more node', [killed, up, paused]],
  ['A quorum takes 2 of 3: heal the links, and start or resume 1 more node', [deleted, killed, up]],
  ['1 of 3 up, 2 needed: too few nodes have usable data', [deleted, up, damaged]],
  ['1 of 3 up, 2 needed: start or resume 1 more node', [killed, up, deleted]],
])('gives advice that restores the quorum while n3 is cut off: %s', (advice, states) => {
  const faults: Cluster['faults'] = [{ id: 'f', at: killed.at, fault: { kind: 'cut-off', node: 'n3' } }];
  expect(linesOf(sampleCluster(states, { faults }))[1]).toBe(advice);
});

it('names the old port of a node that moved, while there is no quorum to learn the new one', () => {
  const moved = (state: NodeState) =>
    sampleCluster([], {
      nodes: [sampleNode(0, state), sampleNode(1, state), { ...sampleNode(2), movedFrom: 2384 }],
    });
  expect(linesOf(moved(killed)).at(-1)).toMatch(/ports of n3 .* back to 2383$/);
  expect(linesOf(moved(up), sampleMembers())).toHaveLength(2);
});
