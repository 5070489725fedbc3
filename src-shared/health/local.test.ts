import { describe, expect, it } from 'vitest';
import type { Headline, Vacancy } from '../contract/health';
import type { Cluster } from '../contract/local';
import type { MembersState } from '../contract/members';
import type { NodeState } from '../contract/nodes';
import { healthOf } from './health';
import {
  killed,
  leaderlessAnswers,
  sampleCluster,
  sampleMembers,
  sampleRow,
  unreachable,
  up,
} from './sample.fixture';

const stopped: NodeState = { kind: 'stopped' };
const starting: NodeState = { ...up, kind: 'starting' };
const crashed = { ...killed, byUs: false };
const of = (...states: NodeState[]) => sampleCluster(states);
const during = (busy: Cluster['busy'], ...states: NodeState[]) => sampleCluster(states, { busy });
const changed = (cluster: Cluster, change: (name: string) => Partial<Cluster['nodes'][number]>) => ({
  ...cluster,
  nodes: cluster.nodes.map((node) => ({ ...node, ...change(node.name) })),
});
const led = sampleMembers();
const silent = { rows: [0, 1, 2].map((index) => sampleRow(index, { ...unreachable, status: null })) };
const lost = { node: 'n1', how: 'killed', at: killed.at } as const;

it.each<[string, Cluster, Partial<MembersState>, Headline, Vacancy | null]>([
  [
    'a leader whose election is not told',
    of(up, up, up),
    led,
    { kind: 'leads', leader: 'n1', term: '7' },
    null,
  ],
  [
    'a leader outside Quorate',
    of(up, up, up),
    { ...led, leader: { memberId: 'd', name: 'n4', term: '8' } },
    { kind: 'leads', leader: 'n4', term: '8' },
    null,
  ],
  ['a killed leader', of(killed, up, up), {}, { kind: 'electing', lost }, 'none'],
  ['a killed leader that the others still name', of(killed, up, up), led, { kind: 'electing', lost }, 'none'],
  ['no answers yet', of(up, up, killed), { rows: [] }, { kind: 'asking' }, 'unknown'],
  [
    'enough silent nodes for a quorum',
    of(up, up, killed),
    { rows: [0, 1, 2].map((index) => sampleRow(index, unreachable)) },
    { kind: 'silent', count: 2 },
    'unknown',
  ],
  [
    'a killed voter, and nodes that join',
    changed(of(killed, starting, stopped), (name) => ({ joins: name === 'n1' ? null : 'voter' })),
    silent,
    { kind: 'no-leader', cause: lost },
    'noQuorum',
  ],
  ['nodes that start', of(starting, starting, starting), {}, { kind: 'waiting' }, 'unknown'],
  [
    'too few nodes that start',
    of(starting, stopped, stopped),
    {},
    { kind: 'no-leader', cause: null },
    'noQuorum',
  ],
  [
    'more nodes to be started',
    during('starting', starting, stopped, stopped),
    {},
    { kind: 'waiting' },
    'unknown',
  ],
  [
    'a recovery that has stopped all nodes',
    during('starting', stopped, stopped),
    {},
    { kind: 'starting' },
    null,
  ],
  [
    'a recovery in which one leads alone',
    during('starting', up, stopped, stopped),
    led,
    { kind: 'starting' },
    null,
  ],
  ['a stop', during('stopping', up, up, stopped), {}, { kind: 'stopping' }, 'none'],
  ['nodes that the user ended', of(stopped, killed), {}, { kind: 'asleep' }, 'unknown'],
  [
    'a removed node that ended',
    changed(of(stopped, crashed), (name) => ({ isRemoved: name === 'n2' })),
    {},
    { kind: 'asleep' },
    'unknown',
  ],
  ['a crash', of(stopped, crashed), {}, { kind: 'fallen', withoutData: [] }, 'unknown'],
  [
    'deleted data',
    of(stopped, { kind: 'stopped', isDataGone: true }),
    {},
    { kind: 'fallen', withoutData: ['n2'] },
    'unknown',
  ],
])('the headline with %s', (_name, cluster, answers, headline, vacancy) => {
  const state = { ...leaderlessAnswers(cluster), ...answers };
  expect(healthOf(state, { cluster, lastLeader: 'n1' })).toMatchObject({ headline, vacancy });
});

describe('the headline without a quorum', () => {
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
    const cluster = sampleCluster(states, { faults });
    return healthOf(leaderlessAnswers(cluster), { cluster, lastLeader: 'n2' }).headline;
  };
  const paused: NodeState = { kind: 'paused', pid: 1, since: at(20) };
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
    ['a pause after a kill', [killedAt(1), paused, up], [], { node: 'n2', how: 'paused', at: at(20) }],
    ['nothing, when a node was stopped at an unknown time', [killedAt(1), stopped, up], [], null],
    [
      'a kill after an end that nobody saw',
      [up, missed, killedAt(40)],
      [],
      { node: 'n3', how: 'killed', at: at(40) },
    ],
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
