import type { NodeState } from '@shared/contract/nodes';
import { describe, expect, it } from 'vitest';
import { leaderNamed, leaderOf, quorumOfNodes, stateWord, viewNodes } from './nodes';
import {
  asksForUser,
  killed,
  sampleCluster,
  sampleList,
  sampleMembers,
  sampleNode,
  sampleRow,
  sampleStatus,
  unreachable,
  up,
} from './sample';

describe('the nodes of a cluster', () => {
  it('have their roles and terms before any member has answered', () => {
    expect(viewNodes(sampleCluster(), null).map(({ role, term }) => [role, term])).toEqual([
      ['asking', null],
      ['asking', null],
      ['asking', null],
    ]);
  });

  it('have roles and terms by what their members say', () => {
    const nodes = viewNodes(sampleCluster(), sampleMembers());
    expect(nodes.map(({ role, term }) => [role, term])).toEqual([
      ['leader', '7'],
      ['follower', '7'],
      ['follower', '7'],
    ]);
    expect(leaderOf(nodes)?.node.name).toBe('n1');
    expect(quorumOfNodes(nodes, null)).toMatchObject({ kind: 'held', spare: 1 });
  });

  it('promise no spare node while one runs on deleted data', () => {
    const reason = { trouble: 'data-gone', detail: '' } as const;
    const losing: NodeState = { kind: 'unhealthy', pid: 1, since: '', reason, failure: null };
    const nodes = viewNodes(sampleCluster([up, up, losing]), sampleMembers());
    expect(quorumOfNodes(nodes, null)).toMatchObject({ kind: 'held', up: 3, spare: 0 });
  });

  it('do not count a node that gets nothing from its leader', () => {
    const reason = { trouble: 'stalled', detail: '' } as const;
    const stalled: NodeState = { kind: 'unhealthy', pid: 1, since: '', reason, failure: null };
    const nodes = viewNodes(sampleCluster([up, up, stalled]), sampleMembers());
    expect(quorumOfNodes(nodes, null)).toMatchObject({ kind: 'held', up: 2, spare: 0 });
  });

  it('promise no spare node while the disk of one fails', () => {
    const nodes = [sampleNode(0), sampleNode(1), { ...sampleNode(2), diskFails: true as const }];
    const views = viewNodes(sampleCluster([], { nodes }), sampleMembers());
    expect(quorumOfNodes(views, null)).toMatchObject({ kind: 'held', up: 3, spare: 0 });
  });

  it('promise no spare node while the link between two is too slow for an election', () => {
    const trouble = { kind: 'slow', delayMs: 2000, jitterMs: 0, bytesPerSecond: null } as const;
    const fault = { kind: 'link', from: 'n2', to: 'n3', bothWays: true, trouble } as const;
    const cluster = sampleCluster([up, up, up], { faults: [{ id: 'f', at: '', fault }] });
    const views = viewNodes(cluster, sampleMembers());
    expect(quorumOfNodes(views, null, cluster)).toMatchObject({ kind: 'held', up: 3, spare: 0 });
  });

  it('do not compare the indexes of different clusters', () => {
    const status = sampleStatus(2, { raftIndex: '1168', clusterId: 'abc' });
    const rows = [sampleRow(0), sampleRow(1), sampleRow(2, { ...unreachable, status })];
    expect(viewNodes(sampleCluster([up, up, killed]), sampleMembers(rows))[2]?.behind).toBeNull();
  });

  it('show no lag for a node that kept running while its status was hidden', () => {
    const status = sampleStatus(2, { raftIndex: '17' });
    const rows = [sampleRow(0), sampleRow(1), sampleRow(2, { ...unreachable, status, hidStatus: true })];
    expect(viewNodes(sampleCluster([up, up, killed]), sampleMembers(rows))[2]?.behind).toBeNull();
  });

  it('say how far a node that is gone is behind the leader', () => {
    const gone = sampleRow(2, { ...unreachable, status: sampleStatus(2, { raftIndex: '1168' }) });
    const nodes = viewNodes(
      sampleCluster([up, up, killed]),
      sampleMembers([sampleRow(0), sampleRow(1), gone]),
    );
    expect(nodes.map(({ behind }) => behind)).toEqual([null, 0n, 36n]);
    expect(nodes[2]?.term).toBeNull();
  });

  it('count learners neither as voters nor as up', () => {
    const learner = sampleRow(2, { status: sampleStatus(2, { isLearner: true }) });
    const nodes = viewNodes(sampleCluster(), sampleMembers([sampleRow(0), sampleRow(1), learner]));
    expect(quorumOfNodes(nodes, null)).toMatchObject({ voters: 2, up: 2, spare: 0 });
  });

  it('count a node that has answered as a voter since the last member list', () => {
    const list = sampleList('n1', 'n2').map((member, at) => ({ ...member, isLearner: at === 1 }));
    const members = { ...sampleMembers([0, 1].map((index) => sampleRow(index))), list };
    const views = viewNodes(sampleCluster([killed, up]), members);
    expect(quorumOfNodes(views, members)).toMatchObject({ voters: 2, needed: 2 });
  });

  it('keep their learner when authentication has hidden every status, and only assume their voters', () => {
    const members = {
      ...sampleMembers([0, 1, 2].map((index) => sampleRow(index, asksForUser))),
      list: null,
    };
    const nodes = [sampleNode(0), sampleNode(1), { ...sampleNode(2), isLearner: true }];
    const views = viewNodes(sampleCluster([], { nodes }), members);
    expect(views[2]?.role).toBe('learner');
    expect(quorumOfNodes(views, members)).toMatchObject({ voters: 2, up: 2, spare: 0, isAssumed: true });
  });

  it('stay followers under an alarm while authentication hides their status', () => {
    const reason = { trouble: 'alarm-nospace', detail: '' } as const;
    const full: NodeState = { kind: 'unhealthy', pid: 1, since: '', reason, failure: null };
    const members = sampleMembers([0, 1, 2].map((index) => sampleRow(index, asksForUser)));
    const roles = (state: NodeState) =>
      viewNodes(sampleCluster([state, state, state]), members).map(({ role }) => role);
    expect(roles(full)).toEqual(roles(up));
  });

  it('have a quorum alone while the others are still to join, although nobody lists the members', () => {
    const members = { ...sampleMembers(), list: null };
    const { nodes, ...cluster } = sampleCluster([up, killed, killed]);
    const joining = nodes.map((node) => ({ ...node, joins: node.name === 'n1' ? null : ('voter' as const) }));
    const views = viewNodes({ ...cluster, nodes: joining }, members);
    expect(quorumOfNodes(views, members)).toMatchObject({ kind: 'held', voters: 1, up: 1 });
  });

  it('survive no failure while a member that was added has not started', () => {
    const members = { ...sampleMembers(), list: sampleList('n1', 'n2', 'n3', '') };
    expect(quorumOfNodes(viewNodes(sampleCluster(), members), members)).toMatchObject({
      voters: 4,
      spare: 0,
      untold: 1,
    });
  });

  it('get no help from a member that has not started, although their leader has not stepped down yet', () => {
    const members = { ...sampleMembers(), list: sampleList('n1', 'n2', 'n3', '') };
    const nodes = viewNodes(sampleCluster([up, up, killed]), members);
    expect(quorumOfNodes(nodes, members)).toMatchObject({ kind: 'lost', up: 2, untold: 1 });
  });

  it('count as up when they ask for a user, and have the term of the leader that their logs name', () => {
    const members = sampleMembers([0, 1, 2].map((index) => sampleRow(index, asksForUser)));
    const nodes = viewNodes(sampleCluster(), members);
    expect(leaderNamed(nodes, members)?.name).toBe('n1');
    expect(leaderOf(nodes)?.term).toBe('7');
    expect(quorumOfNodes(nodes, members)).toMatchObject({ kind: 'held', up: 3, untold: 0 });
    const leaderless = { ...members, leader: null };
    expect(quorumOfNodes(viewNodes(sampleCluster(), leaderless), leaderless)).toMatchObject({ up: 3 });
  });

  it('do not count a candidate whose peer port another program has', () => {
    const reason = { trouble: 'peer-port-taken', detail: '' } as const;
    const shut = { ...up, kind: 'unhealthy', reason, failure: null } as const;
    const row = sampleRow(2, { status: sampleStatus(2, { leader: null }) });
    const members = sampleMembers([sampleRow(0), sampleRow(1), row]);
    const nodes = viewNodes(sampleCluster([up, up, shut]), members);
    expect(quorumOfNodes(nodes, members)).toMatchObject({ kind: 'held', up: 2, spare: 0 });
  });

  it('are not taken for a member that has the name of one of them', () => {
    const members = { ...sampleMembers(), list: sampleList('n1', 'n2', 'n3', 'n3') };
    expect(quorumOfNodes(viewNodes(sampleCluster(), members), members).untold).toBe(1);
  });

  it('count as down, not as running elsewhere, while their member has no name yet', () => {
    const list = [...sampleList('n1', 'n2'), { memberId: 'd', name: '', isLearner: false, node: 'n3' }];
    const members = { ...sampleMembers(), list };
    const nodes = viewNodes(sampleCluster([up, up, killed]), members);
    expect(quorumOfNodes(nodes, members)).toMatchObject({ voters: 3, up: 2, untold: 0 });
  });

  it('count a leader that runs elsewhere as up', () => {
    const leader = { memberId: 'd', name: 'n4', term: '8' };
    const quorum = (states: readonly NodeState[], voters: string[]) => {
      const status = (index: number) => sampleStatus(index, { leader: 'd', raftTerm: '8' });
      const rows = states.map((_, index) => sampleRow(index, { status: status(index) }));
      const members = { ...sampleMembers(rows), list: sampleList(...voters), leader };
      return quorumOfNodes(viewNodes(sampleCluster(states), members), members);
    };
    expect(quorum([up, up, up], ['n1', 'n2', 'n3', 'n4'])).toMatchObject({ kind: 'held', up: 4, untold: 0 });
    const removed = { ...killed, byUs: false };
    expect(quorum([up, up, removed], ['n1', 'n2', 'n4'])).toMatchObject({ voters: 3, up: 3, untold: 0 });
  });

  it('have a quorum as long as one of them leads, with the help of members that run elsewhere', () => {
    const members = {
      ...sampleMembers([sampleRow(0), sampleRow(1), sampleRow(2, unreachable)]),
      list: sampleList('n1', 'n2', 'n3', 'n4'),
    };
    const nodes = viewNodes(sampleCluster([up, up, killed]), members);
    expect(quorumOfNodes(nodes, members)).toMatchObject({ kind: 'held', up: 3, voters: 4, spare: 0 });
    expect(quorumOfNodes(nodes, { ...members, leader: null })).toMatchObject({
      kind: 'lost',
      up: 2,
      untold: 1,
    });
  });
});

describe('the word for a state', () => {
  it('tells a kill from a crash, and gives the code of an exit', () => {
    expect(stateWord(sampleNode(0, killed)).key).toBe('members.state.killed');
    expect(stateWord(sampleNode(0, { ...killed, byUs: false }))).toEqual({
      key: 'members.state.crashed',
      named: { signal: 'SIGKILL' },
    });
    const reason = { trouble: 'other', detail: '' } as const;
    const exited = {
      kind: 'exited',
      how: 'itself',
      at: '2026-11-23T15:11:16.060Z',
      reason,
      tail: [],
    } as const;
    expect(stateWord(sampleNode(0, { ...exited, tail: [], code: 1 })).named).toEqual({ code: 1 });
    expect(stateWord(sampleNode(0, { ...exited, tail: [], code: null })).key).toBe('members.state.exited');
    expect(stateWord(sampleNode(0, up)).key).toBe('members.state.up');
  });
});
