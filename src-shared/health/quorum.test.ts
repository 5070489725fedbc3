import { expect, it } from 'vitest';
import type { Quorum } from '../contract/health';
import type { Cluster } from '../contract/local';
import type { MembersState } from '../contract/members';
import type { ClusterNode, NodeState, Trouble } from '../contract/nodes';
import {
  asksForUser,
  killed,
  leaderlessRow,
  sampleCluster,
  sampleList,
  sampleMembers,
  sampleNode,
  sampleRow,
  sampleStatus,
  unreachable,
  up,
} from './sample.fixture';

const unhealthy = (trouble: Trouble): NodeState => ({
  ...up,
  kind: 'unhealthy',
  reason: { trouble, detail: '' },
  failure: null,
});
/** Three nodes, of which the last one differs. */
const third = (part: Partial<ClusterNode>) =>
  sampleCluster([], { nodes: [sampleNode(0), sampleNode(1), { ...sampleNode(2), ...part }] });
const [whole, oneKilled] = [sampleCluster(), third({ state: killed })];
const [n1, n2] = [sampleRow(0), sampleRow(1)];
const hidden = [0, 1, 2].map((index) => sampleRow(index, asksForUser));
const trouble = { kind: 'slow', delayMs: 2000, jitterMs: 0, bytesPerSecond: null } as const;
const slow = {
  id: 'f',
  at: '',
  fault: { kind: 'link', from: 'n2', to: 'n3', bothWays: true, trouble },
} as const;
const joining = (index: number) => ({ ...sampleNode(index, killed), joins: 'voter' as const });
const ledByOutsider = {
  leader: { memberId: 'd', name: 'n4', term: '8' },
  rows: [0, 1, 2].map((index) =>
    sampleRow(index, { status: sampleStatus(index, { leader: 'd', raftTerm: '8' }) }),
  ),
};
const listOf = (...names: string[]) => ({ list: sampleList(...names) });
const remoteList = { list: sampleList('n1', 'n2', 'n3').map((member) => ({ ...member, node: null })) };

it.each<[string, Cluster | null, Partial<MembersState>, Partial<Quorum>]>([
  ['three healthy nodes', whole, {}, { kind: 'held', voters: 3, needed: 2, up: 3, spare: 1 }],
  ['one killed node', oneKilled, {}, { kind: 'held', up: 2, spare: 0 }],
  ['two killed nodes', sampleCluster([up, killed, killed]), {}, { kind: 'lost', up: 1, missing: 1 }],
  ['no node that runs', sampleCluster([killed, killed, killed]), {}, { kind: 'none-up' }],
  ['a node on deleted data', third({ state: unhealthy('data-gone') }), {}, { up: 3, spare: 0 }],
  ['a failing disk', third({ diskFails: true }), {}, { up: 3, spare: 0 }],
  ['a stalled node', third({ state: unhealthy('stalled') }), {}, { up: 2, spare: 0 }],
  ['a link too slow for an election', { ...whole, faults: [slow] }, {}, { up: 3, spare: 0 }],
  [
    'a taken peer port',
    third({ state: unhealthy('relay-port-taken') }),
    { rows: [n1, n2, leaderlessRow(2)] },
    { up: 2 },
  ],
  [
    'a learner',
    whole,
    { rows: [n1, n2, sampleRow(2, { status: sampleStatus(2, { isLearner: true }) })] },
    { voters: 2, up: 2, spare: 0 },
  ],
  [
    'a node that was promoted since the last list',
    sampleCluster([killed, up]),
    { list: sampleList('n1', 'n2').map((member, at) => ({ ...member, isLearner: at === 1 })) },
    { voters: 2, needed: 2 },
  ],
  ['hidden statuses', whole, { rows: hidden }, { kind: 'held', up: 3, isAssumed: true }],
  ['hidden statuses and no leader', whole, { rows: hidden, leader: null }, { up: 3 }],
  ['a hidden learner', third({ isLearner: true }), { rows: hidden }, { voters: 2, up: 2, spare: 0 }],
  [
    'nodes that are still to join',
    { ...whole, nodes: [sampleNode(0), joining(1), joining(2)] },
    {},
    { kind: 'held', voters: 1, up: 1 },
  ],
  ['a member that has not started', whole, listOf('n1', 'n2', 'n3', ''), { voters: 4, spare: 0, untold: 1 }],
  [
    'such a member and a killed node',
    oneKilled,
    listOf('n1', 'n2', 'n3', ''),
    { kind: 'lost', up: 2, untold: 1 },
  ],
  ['an outsider with the name of a node', whole, listOf('n1', 'n2', 'n3', 'n3'), { untold: 1 }],
  [
    'a node whose member has no name yet',
    oneKilled,
    {
      list: [
        ...sampleList('n1', 'n2'),
        { memberId: 'd', name: '', isLearner: false, peerUrls: [], clientUrls: [], node: 'n3' },
      ],
    },
    { voters: 3, up: 2, untold: 0 },
  ],
  [
    'an outsider that leads',
    whole,
    { ...ledByOutsider, ...listOf('n1', 'n2', 'n3', 'n4') },
    { up: 4, untold: 0 },
  ],
  [
    'an outsider that the leader needs',
    oneKilled,
    listOf('n1', 'n2', 'n3', 'n4'),
    { kind: 'held', up: 3, spare: 0 },
  ],
  [
    'an outsider and no leader',
    oneKilled,
    { ...listOf('n1', 'n2', 'n3', 'n4'), leader: null },
    { kind: 'lost', up: 2, untold: 1 },
  ],
  ['three remote members', null, remoteList, { kind: 'held', up: 3, spare: 1, untold: 0 }],
  ['a silent remote member', null, { rows: [n1, n2, sampleRow(2, unreachable)] }, { up: 2, spare: 0 }],
  [
    'one endpoint of three members',
    null,
    { ...remoteList, rows: [n2] },
    { kind: 'held', voters: 3, up: 2, untold: 1 },
  ],
])('the quorum with %s', (_name, cluster, answers, quorum) => {
  expect(sampleMembers(undefined, answers, { cluster }).health.quorum).toMatchObject(quorum);
});
