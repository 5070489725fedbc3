import { describe, expect, it } from 'vitest';
import type { Leader, NodeRole } from '../contract/health';
import type { MemberRow } from '../contract/members';
import type { NodeState } from '../contract/nodes';
import {
  asksForUser,
  killed,
  memberIds,
  sampleCluster,
  sampleMembers,
  sampleRow,
  sampleStatus,
  sampleTrail,
  unreachable,
  up,
} from './sample.fixture';

const at = '2026-11-23T15:00:00.000Z';
const leader: Leader = { memberId: memberIds[0], name: 'n1', term: '7' };
const starting: NodeState = { kind: 'starting', pid: 1, since: at };
const row = (part: Parameters<typeof sampleStatus>[1], index = 1): MemberRow =>
  sampleRow(index, { status: sampleStatus(index, part) });

describe('the role of a node', () => {
  it.each<[string, NodeState, MemberRow | null, Leader | null, NodeRole]>([
    ['of whom all say that it leads', up, sampleRow(0), leader, 'leader'],
    ['that follows', up, sampleRow(1), leader, 'follower'],
    ['that says it leads before others have answered', up, row({ leader: memberIds[1] }), null, 'leader'],
    [
      'that believes to lead a term that is over',
      up,
      row({ leader: memberIds[1], raftTerm: '6' }),
      leader,
      'cutoff',
    ],
    ['that knows no leader', up, row({ leader: null }), leader, 'candidate'],
    ['that learns', up, row({ isLearner: true }), leader, 'learner'],
    [
      'that the cluster does not list',
      up,
      { ...row({ isLearner: true }), isUnlisted: true },
      leader,
      'unlisted',
    ],
    [
      'that is not healthy and answers',
      { kind: 'unhealthy', pid: 1, since: at, reason: { trouble: 'no-leader', detail: '' }, failure: null },
      row({ leader: null }),
      null,
      'candidate',
    ],
    [
      'that asks for a user and leads by its log',
      up,
      sampleRow(1, asksForUser),
      { ...leader, name: 'n2' },
      'leader',
    ],
    ['that asks for a user while another one leads', up, sampleRow(1, asksForUser), leader, 'follower'],
    ['that asks for a user while no log says who leads', up, sampleRow(1, asksForUser), null, 'untold'],
    ['that answered and does not now', up, sampleRow(1, unreachable), leader, 'silent'],
    ['that never answered', up, sampleRow(1, { status: null }), leader, 'starting'],
    [
      'that never answered and has had its time to start',
      { kind: 'unhealthy', pid: 1, since: at, reason: { trouble: 'no-answer', detail: '' }, failure: null },
      sampleRow(1, { ...unreachable, status: null }),
      leader,
      'silent',
    ],
    ['of which there is no row yet', up, null, null, 'asking'],
    ['that starts', starting, sampleRow(1, unreachable), leader, 'starting'],
    ['that starts and answers already', starting, sampleRow(1), leader, 'follower'],
    ['that ends and answers still', { kind: 'stopping', pid: 1, since: at }, sampleRow(0), leader, 'leader'],
    [
      'that is held, whatever it said last',
      { kind: 'paused', pid: 1, since: at },
      sampleRow(0),
      leader,
      'paused',
    ],
    ['that was killed, whatever it said last', killed, sampleRow(0), leader, 'down'],
    ['that is stopped', { kind: 'stopped' }, sampleRow(0), null, 'down'],
    [
      'that could not be started',
      { kind: 'failed', at, failure: { code: 'ETCD_MISSING', data: { version: null } } },
      null,
      null,
      'down',
    ],
  ])('%s', (_name, state, answer, by, role) => {
    const cluster = sampleCluster([up, state]);
    const rows = answer ? [{ ...answer, endpoint: sampleRow(1).endpoint }] : [];
    expect(sampleMembers(rows, { leader: by }, { cluster }).health.members[1]?.role).toBe(role);
  });

  it('stays the same under an alarm while authentication hides its status', () => {
    const reason = { trouble: 'alarm-nospace', detail: '' } as const;
    const cluster = sampleCluster([up, { ...up, kind: 'unhealthy', reason, failure: null }]);
    const { members } = sampleMembers(
      [0, 1].map((index) => sampleRow(index, asksForUser)),
      {},
      { cluster },
    ).health;
    expect(members).toMatchObject([
      { role: 'leader', term: '7' },
      { role: 'follower', term: null },
    ]);
  });
});

const behind = sampleStatus(1, { raftIndex: '1168' });
it.each<[string, NodeState | 'remote', Partial<MemberRow>, string | null]>([
  ['a node that keeps up', up, {}, '0'],
  ['a node that is gone', killed, { ...unreachable, status: behind }, '36'],
  ['a node of another cluster', killed, { ...unreachable, status: { ...behind, clusterId: 'abc' } }, null],
  [
    'a node that ran on with a hidden status',
    killed,
    { ...unreachable, status: behind, hidStatus: true },
    null,
  ],
  ['a remote member', 'remote', { status: behind }, '36'],
  ['a silent remote member, which may have gone on', 'remote', { ...unreachable, status: behind }, null],
])('the lag of %s', (_name, state, answer, lag) => {
  const cluster = state === 'remote' ? null : sampleCluster([up, state]);
  const { members } = sampleMembers(
    [sampleRow(0), sampleRow(1, answer)],
    {},
    { cluster, trail: sampleTrail },
  ).health;
  expect(members.map((member) => member.behind)).toEqual([null, lag]);
});

describe('a remote member', () => {
  it.each<[Partial<MemberRow>, NodeRole, string | null]>([
    [{}, 'follower', '7'],
    [{ status: null }, 'asking', null],
    [unreachable, 'silent', null],
    [{ ...unreachable, isUnlisted: true }, 'unlisted', null],
    [{ ...asksForUser, hidden: { hasLeader: true } }, 'untold', null],
    [{ ...asksForUser, hidden: { hasLeader: false } }, 'candidate', null],
  ])('has its role by its own answer, case %#', (answer, role, term) => {
    expect(sampleMembers([sampleRow(1, answer)]).health.members).toMatchObject([{ role, term }]);
  });

  it('stands for all endpoints that lead to it, and speaks through one that answers', () => {
    const again = sampleRow(0, { ...unreachable, endpoint: 'http://balancer:2379' });
    const { endpoint } = sampleRow(0);
    expect(sampleMembers([again, sampleRow(0)]).health).toMatchObject({
      members: [{ name: 'n1', role: 'leader', endpoint, endpoints: [again.endpoint, endpoint] }],
      up: 1,
      total: 1,
    });
  });
});
