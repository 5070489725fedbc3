import { expect, it } from 'vitest';
import type { Headline, Health, Vacancy } from '../contract/health';
import type { MemberRow, MembersState } from '../contract/members';
import {
  asksForUser,
  leaderlessRow,
  memberIds,
  sampleList,
  sampleMembers,
  sampleRow,
  sampleStatus,
  unreachable,
} from './sample.fixture';

const [n1, n2] = [sampleRow(0), sampleRow(1)];
const down = (index: number) => sampleRow(index, unreachable);
const failing = (code: 'AUTH_FAILED' | 'TOKEN_REFUSED') =>
  sampleRow(0, { status: null, failure: { code, data: { endpoint: 'http://a:1', user: 'ann' } } });
const hiding = (hasLeader: boolean | null) =>
  sampleRow(0, {
    ...asksForUser,
    failure: { code: 'PERMISSION_DENIED', data: { user: 'ann', action: 'Status', key: null } },
    hidden: { hasLeader },
  });
const list = sampleList('n1', 'n2', 'n3').map((member) => ({ ...member, node: null }));
const named = (memberId: string, name: string) => ({ leader: { memberId, name, term: '7' }, list });
const leaderless = (rows: MemberRow[]) => sampleMembers(rows, { leader: null }).health;
const none = { leader: null };

it.each<[Headline, MemberRow[], Partial<MembersState>]>([
  [{ kind: 'leads', leader: 'n1', term: '7' }, [n1, down(1)], {}],
  [{ kind: 'leads', leader: 'n4', term: '7' }, [n2], named('beef', 'n4')],
  [{ kind: 'leads', leader: 'n1', term: '7' }, [n1], named(memberIds[0], memberIds[0])],
  [{ kind: 'stranger', id: 'beef' }, [n2], named('beef', 'beef')],
  [{ kind: 'connecting' }, [], none],
  [{ kind: 'connecting' }, [sampleRow(0, { status: null }), down(1)], none],
  [{ kind: 'unreachable' }, [down(0), down(1)], none],
  [{ kind: 'unusable' }, [failing('TOKEN_REFUSED'), down(1)], none],
  [{ kind: 'signIn' }, [failing('AUTH_FAILED'), down(1)], none],
  [{ kind: 'leads', leader: 'n1', term: '7' }, [failing('AUTH_FAILED'), n2], {}],
  [{ kind: 'untold' }, [hiding(true), down(1)], none],
  [{ kind: 'vacant', vacancy: 'none' }, [hiding(false), down(1)], none],
  [{ kind: 'vacant', vacancy: 'noneKnown' }, [leaderlessRow(2)], { ...none, list }],
  [{ kind: 'clusters' }, [n1, n2], { ...none, clusters: [] }],
])('the headline of a remote cluster is %j, case %#', (headline, rows, part) => {
  expect(sampleMembers(rows, part).health.headline).toEqual(headline);
});

it.each<[string, Vacancy, MemberRow[]]>([
  ['no member answers', 'unknown', [down(0), down(1)]],
  ['only a learner answers', 'unknown', [sampleRow(1, { status: sampleStatus(1, { isLearner: true }) })]],
  ['those that answer know of no leader', 'none', [leaderlessRow(1), leaderlessRow(2)]],
  ['a follower still names a leader that has stepped down', 'none', [leaderlessRow(0), n2]],
  ['followers name a leader that does not answer', 'silent', [down(0), n2]],
])('when %s, the vacancy is "%s"', (_name, vacancy, rows) => {
  expect(leaderless(rows).vacancy).toBe(vacancy);
});

it.each<[string, boolean, Health]>([
  ['too few members answer', true, leaderless([n1, down(1), down(2)])],
  ['one that hides its status has no leader', true, leaderless([hiding(false), down(1)])],
  ['one that hides its status may have a leader', false, leaderless([hiding(null), down(1)])],
  ['somebody leads', false, sampleMembers([n1, down(1), down(2)]).health],
  ['an election is under way', false, leaderless([n1, n2, down(2)])],
  ['the silent member was removed', false, leaderless([n1, { ...down(1), isUnlisted: true }])],
  ['the members that are not asked may be enough', false, sampleMembers([n1], { ...none, list }).health],
  ['nobody answers', false, leaderless([down(0), down(1), down(2)])],
])('when %s, that reads wait for a quorum is %s', (_name, isLost, { lostQuorum }) => {
  expect(lostQuorum).toEqual(isLost ? { code: 'NO_LEADER', data: { endpoint: n1.endpoint } } : null);
});

const unlisted = sampleRow(1, { status: sampleStatus(1, { isLearner: true }), isUnlisted: true });
it.each<[string, Health, Partial<Health>]>([
  ['all answer', sampleMembers().health, { up: 3, total: 3, answering: 3, isWhole: true }],
  ['one fails', sampleMembers([n1, n2, down(2)]).health, { up: 2, total: 3, isWhole: false }],
  ['one hides its status', leaderless([hiding(true), down(1)]), { up: 1, isLeaderHidden: true }],
  ['a learner is not listed', sampleMembers([n1, unlisted]).health, { up: 1, total: 1, answering: 2 }],
])('the members are counted when %s', (_name, health, counts) => {
  expect(health).toMatchObject(counts);
});
