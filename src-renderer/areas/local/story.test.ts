import type { Cluster, LeaderChange } from '@shared/contract/local';
import type { NodeState } from '@shared/contract/nodes';
import type { MembersState } from '@shared/contract/members';
import { describe, expect, it } from 'vitest';
import { leaderNamed, quorumOfNodes, viewNodes } from '../../members/nodes';
import {
  killed,
  memberIds,
  sampleCluster,
  sampleMembers,
  sampleNode,
  sampleRow,
  sampleStatus,
  unreachable,
  up,
} from '../../members/sample';
import { quorumState } from '../../members/quorum';
import { settled, tellStory } from './story';
import { movedLines, notJoinedLines, stalledLines, outsideLines, useStoryLines } from './story-lines';

const change: LeaderChange = {
  leader: 'n1',
  term: '7',
  electedAt: '2026-11-23T15:11:17.400Z',
  lost: { node: 'n3', how: 'killed', at: '2026-11-23T15:11:16.060Z' },
  forcedBy: null,
  afterMs: 1340,
};
const stopped: NodeState = { kind: 'stopped' };
/** n1, the former leader, is gone; the others know no leader. */
const leaderless: MembersState = {
  rows: [
    sampleRow(0, unreachable),
    ...[1, 2].map((n) => sampleRow(n, { status: sampleStatus(n, { leader: null }) })),
  ],
  leader: null,
  clusters: null,
  list: null,
  isProxied: false,
};

function tell(cluster: Cluster, members: MembersState | null) {
  const nodes = viewNodes(cluster, members);
  return tellStory(cluster, nodes, quorumOfNodes(nodes, null), leaderNamed(nodes, members));
}

describe('the story of a cluster', () => {
  it('tells how long after the loss the new leader was elected', () => {
    const cluster = sampleCluster([up, up, killed], { leaderChange: change });
    const story = tell(cluster, sampleMembers());
    expect(story).toEqual({ kind: 'elected', change, afterMs: 1340 });
    const [line] = useStoryLines()(story, quorumOfNodes([], null));
    expect(line?.text).toMatch(/^n3 was killed at .*; n1 took over 1\.34 s later \(term 7\)$/);
    expect(line?.strong).toBe('1.34 s');
  });

  it.each<NodeState>([
    { kind: 'starting', pid: 1, since: '' },
    { kind: 'unhealthy', pid: 1, since: '', reason: { trouble: 'no-answer', detail: '' }, failure: null },
  ])('blames the only voter, and not a joining node that is $kind', (state) => {
    const { nodes, ...rest } = sampleCluster([killed, state, stopped]);
    const joining = nodes.map((node, at) => ({ ...node, joins: at === 0 ? null : ('voter' as const) }));
    const cluster = { ...rest, nodes: joining };
    const rows = [0, 1, 2].map((at) => sampleRow(at, { ...unreachable, status: null }));
    expect(tell(cluster, { ...leaderless, rows })).toMatchObject({
      kind: 'no-leader',
      cause: { node: 'n1' },
    });
    expect(notJoinedLines(cluster, { kind: 'no-leader', cause: null })).toEqual([]);
    expect(notJoinedLines(cluster, { kind: 'leads', leader: 'n1', term: '2' })).toHaveLength(1);
  });

  it('says why a node that answers is not counted as up', () => {
    const reason = { trouble: 'stalled', detail: '' } as const;
    const cluster = sampleCluster([up, up, { kind: 'unhealthy', pid: 1, since: '', reason, failure: null }]);
    expect(stalledLines(cluster)).toMatchObject([{ text: 'n3 is stalled and does not count' }]);
    expect(stalledLines(sampleCluster())).toEqual([]);
  });

  it('does not claim that nobody leads while enough nodes for a quorum run and do not answer', () => {
    const rows = [0, 1, 2].map((at) => sampleRow(at, unreachable));
    const story = tell(sampleCluster([up, up, killed]), { ...leaderless, rows });
    const lines = useStoryLines()(story, quorumState(3, 0));
    expect(lines.map(({ text }) => text)).toEqual([
      '2 nodes are running but do not answer. Check their logs.',
    ]);
    expect(tell(sampleCluster([up, killed, killed]), { ...leaderless, rows }).kind).toBe('no-leader');
  });

  it('reports a learner that was added by hand, and says that it holds up a change of etcd', () => {
    const members = { ...sampleMembers(), list: [{ memberId: 'ff', name: '', isLearner: true, node: null }] };
    const said = (part: Partial<Cluster>) =>
      outsideLines(sampleCluster([up], part), members).map(({ text }) => text);
    expect(said({})).toEqual(['1 learner runs outside Quorate, or not at all']);
    const etcdBefore = { version: '3.5.30', path: '/opt/etcd' };
    expect(said({ etcdBefore, version: '3.6.16' })[1]).toContain('must run etcd 3.6.16 too');
  });

  it('claims nothing of nodes that run until their answers are known', () => {
    const story = tell(sampleCluster([up, up, killed], { leaderChange: change }), null);
    expect(story).toEqual({ kind: 'asking' });
    const lines = useStoryLines()(story, quorumOfNodes([], null));
    expect(lines.map(({ text }) => text)).toEqual(['Asking the nodes…']);
  });

  it('forgets how the last leader was lost once that one is back and has what the others have', () => {
    const nodesOf = (state: NodeState) =>
      viewNodes(sampleCluster([up, up, state], { leaderChange: change }), sampleMembers());
    const story = { kind: 'elected', change, afterMs: 1340 } as const;
    expect(settled(story, nodesOf(killed))).toBe(story);
    const [line] = useStoryLines()(settled(story, nodesOf(up)), quorumOfNodes([], null));
    expect(line?.text).toMatch(/^n1 has led since .* \(term 7\)$/);

    const told = settled(story, nodesOf(up));
    expect(settled(story, nodesOf(killed), told)).toBe(told);
    const next = { ...story, change: { ...change, electedAt: '2030-01-01T00:00:00.000Z' } };
    expect(settled(next, nodesOf(killed), told)).toBe(next);
  });

  it('gives no duration when it is not known, nor for a first election', () => {
    const unknown = { ...change, afterMs: null };
    expect(tell(sampleCluster(undefined, { leaderChange: unknown }), sampleMembers())).toMatchObject({
      afterMs: null,
    });
    const first = { ...change, lost: null, afterMs: null };
    expect(tell(sampleCluster(undefined, { leaderChange: first }), sampleMembers())).toMatchObject({
      afterMs: null,
    });
  });

  it('gives no duration when nobody saw how the last leader was lost', () => {
    const lost = { node: 'n3', how: 'unknown', at: change.electedAt } as const;
    const unseen = { ...change, lost };
    const story = tell(sampleCluster(undefined, { leaderChange: unseen }), sampleMembers());
    expect(story).toEqual({ kind: 'elected', change: unseen, afterMs: null });
    const [line] = useStoryLines()(story, quorumOfNodes([], null));
    expect(line?.text).toMatch(/^n3 stopped leading; n1 has led since /);
  });

  it('says who forced the election by coming back with a higher term', () => {
    const lost = { node: 'n1', how: 'unknown', at: change.electedAt } as const;
    const forced = { kind: 'elected', change: { ...change, lost, forcedBy: 'n3' }, afterMs: null } as const;
    const [line] = useStoryLines()(forced, quorumOfNodes([], null));
    const said = 'n3 had a higher term, which forced an election; n1 leads now (term 7)';
    expect(line?.text).toBe(said);
  });

  it('does not say that a node stopped leading which leads again, when nobody saw how it was lost', () => {
    const lost = { node: 'n1', how: 'unknown', at: change.electedAt } as const;
    const again = { kind: 'elected', change: { ...change, lost }, afterMs: null } as const;
    const [line] = useStoryLines()(again, quorumOfNodes([], null));
    expect(line?.text).toMatch(/^n1 has led again since /);
  });

  it('says that the others are electing while the killed leader has no successor', () => {
    const cluster = sampleCluster([killed, up, up], { leaderChange: change });
    expect(tell(cluster, leaderless)).toMatchObject({
      kind: 'electing',
      lost: { node: 'n1', how: 'killed' },
    });
  });

  it('says which loss left too few to elect a leader', () => {
    const paused: NodeState = { kind: 'paused', pid: 1, since: '2026-11-23T15:12:00.000Z' };
    const cluster = sampleCluster([killed, paused, up], { leaderChange: change });
    const members = {
      ...leaderless,
      rows: leaderless.rows.map((row, n) => (n < 2 ? { ...row, ...unreachable } : row)),
    };
    const story = tell(cluster, members);
    expect(story).toEqual({
      kind: 'no-leader',
      cause: { node: 'n2', how: 'paused', at: paused.since },
    });
    const [line] = useStoryLines()(story, quorumOfNodes([], null));
    expect(line?.text).toMatch(/^n2 was paused at .*; no quorum, writes are refused$/);
  });

  it('names no cause when a node was stopped at a time that is not known', () => {
    const cluster = sampleCluster([killed, stopped, up], { leaderChange: change });
    const rows = [sampleRow(0, unreachable), sampleRow(1, unreachable), leaderless.rows[2]];
    const members = { ...leaderless, rows: rows.flatMap((row) => row ?? []) };
    expect(tell(cluster, members)).toEqual({ kind: 'no-leader', cause: null });
  });

  describe('without a quorum', () => {
    const at = (second: number) => `2026-11-23T15:12:${String(second).padStart(2, '0')}.000Z`;
    const killedAt = (second: number): NodeState => ({ ...killed, at: at(second) });
    const cutOff = (second: number, node: string) => ({
      id: node,
      at: at(second),
      fault: { kind: 'cut-off' as const, node },
    });
    const split = (second: number, ...groups: string[][]) => ({
      id: 'split',
      at: at(second),
      fault: { kind: 'split' as const, groups },
    });
    const slow = (second: number, from: string, to: string) => ({
      id: 'slow',
      at: at(second),
      fault: {
        kind: 'link' as const,
        from,
        to,
        bothWays: true,
        trouble: { kind: 'slow' as const, delayMs: 9, jitterMs: 0, bytesPerSecond: null },
      },
    });
    /** What is told of nodes in these states, none of which knows a leader; n2 led last. */
    const causeOf = (states: readonly NodeState[], faults: Cluster['faults']) => {
      const cluster = sampleCluster(states, { faults, leaderChange: { ...change, leader: 'n2' } });
      const rows = states.map((state, n) =>
        sampleRow(n, {
          status: sampleStatus(n, { memberId: `a${n}`, leader: null }),
          ...(state.kind !== 'up' && unreachable),
        }),
      );
      const members = { ...leaderless, rows };
      const nodes = viewNodes(cluster, members);
      const quorum = quorumOfNodes(nodes, members, cluster);
      return tellStory(cluster, nodes, quorum, leaderNamed(nodes, members));
    };
    const missed: NodeState = {
      kind: 'exited',
      how: 'missed',
      code: null,
      at: at(30),
      reason: null,
      tail: [],
    };

    it.each<[string, readonly NodeState[], Cluster['faults'], unknown]>([
      [
        'a kill after a cut that the others survived',
        [up, up, killedAt(19)],
        [cutOff(6, 'n1')],
        { node: 'n3', how: 'killed', at: at(19) },
      ],
      [
        'a kill on the larger side of a split',
        [up, up, up, up, killedAt(19)],
        [split(6, ['n3', 'n4'], ['n1', 'n2', 'n5'])],
        { node: 'n5', how: 'killed', at: at(19) },
      ],
      [
        'the cut, whatever happened to other links since',
        [killedAt(1), up, up],
        [cutOff(6, 'n3'), slow(9, 'n2', 'n3')],
        { node: 'n3', how: 'cut-off', at: at(6) },
      ],
      [
        'a split that leaves no side enough, by its last leader',
        [up, up, up, up],
        [split(6, ['n1', 'n2'], ['n3', 'n4'])],
        { node: 'n2', how: 'cut-off', at: at(6) },
      ],
      ['nothing, when a node ended at a time that nobody saw', [up, missed, missed], [], null],
      ['a kill after such an end', [up, missed, killedAt(40)], [], { node: 'n3', how: 'killed', at: at(40) }],
    ])('names %s', (_, states, faults, cause) => {
      expect(causeOf(states, faults)).toEqual({ kind: 'no-leader', cause });
    });

    it('of the last leader only, says since when it is cut off', () => {
      expect(causeOf([up, up, up], [cutOff(6, 'n2'), slow(9, 'n1', 'n3')])).toEqual({
        kind: 'electing',
        lost: { node: 'n2', how: 'cut-off', at: at(6) },
      });
      expect(causeOf([up, missed, up], [])).toEqual({ kind: 'no-leader', cause: null });
    });
  });

  it('waits for an election while nodes start', () => {
    const starting: NodeState = { kind: 'starting', pid: 1, since: '2026-11-23T15:00:00.000Z' };
    const cluster = sampleCluster([starting, starting, starting], { leaderChange: change });
    expect(tell(cluster, null)).toEqual({ kind: 'waiting' });
    const alone = sampleCluster([starting, stopped, stopped]);
    expect(tell(alone, null).kind).toBe('no-leader');
    expect(tell({ ...alone, busy: 'starting' }, null).kind).toBe('waiting');
  });

  const paused: NodeState = { kind: 'paused', pid: 1, since: change.electedAt };
  const reason = { trouble: 'data-corrupt', detail: '' } as const;
  const damaged: NodeState = { kind: 'exited', how: 'itself', code: 2, at: killed.at, reason, tail: [] };
  const deleted: NodeState = { kind: 'stopped', isDataGone: true };
  it.each([
    ['A quorum takes 2 of 3: heal the links, and start or resume 1 more node', [killed, up, paused]],
    ['A quorum takes 2 of 3: heal the links, and start or resume 1 more node', [deleted, killed, up]],
    ['1 of 3 up, 2 needed: too few nodes have usable data', [deleted, up, damaged]],
    ['1 of 3 up, 2 needed: start or resume 1 more node', [killed, up, deleted]],
  ])('gives advice that restores the quorum while n3 is cut off: %s', (advice, states) => {
    const faults: Cluster['faults'] = [
      { id: 'f', at: change.electedAt, fault: { kind: 'cut-off', node: 'n3' } },
    ];
    const story = tell(sampleCluster(states, { faults }), leaderless);
    expect(useStoryLines()(story, quorumState(3, 1))[1]?.text).toBe(advice);
  });

  it('names a leader whose election was not seen', () => {
    expect(tell(sampleCluster(), sampleMembers())).toEqual({ kind: 'leads', leader: 'n1', term: '7' });
  });

  it('names a leader that is none of the nodes of Quorate', () => {
    const members = { ...sampleMembers(), leader: { memberId: 'd', name: 'n4', term: '8' } };
    const story = { kind: 'leads', leader: 'n4', term: '8' };
    expect(tell(sampleCluster(), members)).toEqual(story);
    expect(tell(sampleCluster(undefined, { leaderChange: change }), members)).toEqual(story);
  });

  it('follows the members when their logs tell of an older election only', () => {
    const cluster = sampleCluster([killed, up, up], { leaderChange: change });
    const leader = { memberId: memberIds[1], name: 'n2', term: '8' };
    const status = (n: number) => sampleStatus(n, { leader: leader.memberId, raftTerm: leader.term });
    const rows = [
      sampleRow(0, unreachable),
      sampleRow(1, { status: status(1) }),
      sampleRow(2, { status: status(2) }),
    ];
    expect(tell(cluster, { ...sampleMembers(rows), leader })).toEqual({
      kind: 'leads',
      leader: 'n2',
      term: '8',
    });
  });

  it('says of members that run elsewhere that nobody knows whether they are up', () => {
    const lines = useStoryLines()({ kind: 'leads', leader: 'n1', term: '7' }, quorumState(4, 3, 1));
    expect(lines.map(({ text }) => text)).toEqual([
      'n1 leads (term 7)',
      'At least 3 of 4 up; one more failure may lose quorum',
      '1 more member runs outside Quorate, or not at all',
    ]);
  });

  it('proposes to start a node only when that can bring a quorum', () => {
    const standing = (voters: number) =>
      useStoryLines()({ kind: 'no-leader', cause: null }, quorumState(voters, 1, 1))[1]?.text;
    expect(standing(3)).toBe('At least 1 of 3 up, 2 needed: start or resume 1 more node');
    expect(standing(2)).toBe('1 of 2 up, 2 needed: the nodes in Quorate are too few for a quorum');
  });

  it('does not say that no node is up, because a learner may be', () => {
    const [, standing] = useStoryLines()({ kind: 'no-leader', cause: null }, quorumState(3, 0));
    expect(standing?.text).toBe('No voting member is serving requests');
  });

  it('distinguishes a stopped cluster from a crashed one', () => {
    expect(tell(sampleCluster([stopped, stopped, stopped]), null)).toEqual({ kind: 'asleep' });
    expect(tell(sampleCluster([stopped, killed, stopped]), null)).toEqual({ kind: 'asleep' });
    const crashed = { ...killed, byUs: false };
    expect(tell(sampleCluster([stopped, crashed, stopped]), null)).toEqual({ kind: 'fallen' });
    expect(tell(sampleCluster([up, up, stopped], { busy: 'stopping' }), null)).toEqual({ kind: 'stopping' });
  });

  it('does not mistake a recovery for a stopped cluster or a lost quorum', () => {
    const during = (...states: NodeState[]) => sampleCluster(states, { busy: 'starting' });
    expect(tell(during(stopped, stopped, stopped), null)).toEqual({ kind: 'starting' });
    expect(tell(during(up, stopped, stopped), sampleMembers())).toEqual({ kind: 'starting' });
    expect(useStoryLines()({ kind: 'starting' }, quorumState(3, 1))).toMatchObject([{ text: 'Starting…' }]);
  });

  it('names the nodes of a stopped cluster whose data is gone', () => {
    const story = tell(sampleCluster([stopped, { kind: 'stopped', isDataGone: true }, stopped]), null);
    const [line] = useStoryLines()(story, quorumState(3, 0));
    expect(line?.text).toBe('No node is running, and the data of n2 is gone.');
  });

  it('does not take the end of a removed node for a crash of the cluster', () => {
    const cluster = sampleCluster([stopped, stopped, { ...killed, byUs: false }]);
    const nodes = cluster.nodes.map((node) => ({ ...node, isRemoved: node.name === 'n3' }));
    expect(tell({ ...cluster, nodes }, null)).toEqual({ kind: 'asleep' });
  });

  it('of a cluster that stops counts no failures and proposes to start nothing', () => {
    const lines = useStoryLines()({ kind: 'stopping' }, quorumState(3, 1));
    expect(lines.map(({ text }) => text)).toEqual(['Stopping…']);
  });
});

it('names the old port of a node that moved, while there is no quorum to learn the new one', () => {
  const cluster = {
    ...sampleCluster(),
    nodes: [sampleNode(0), sampleNode(1), { ...sampleNode(2), movedFrom: 2384 }],
  };
  expect(movedLines(cluster, quorumOfNodes([], null))[0]?.text).toMatch(/ports of n3 .* back to 2383$/);
  expect(movedLines(cluster, quorumOfNodes(viewNodes(cluster, sampleMembers()), null))).toEqual([]);
});
