import type { MembersState } from '@shared/contract/members';
import { expect, it } from 'vitest';
import { lostQuorum } from './lost-quorum';
import { sampleRow, unreachable } from './sample';

const down = (index: number) => sampleRow(index, unreachable);
const members = (change: Partial<MembersState>): MembersState => ({
  rows: [sampleRow(0), down(1), down(2)],
  leader: null,
  clusters: null,
  list: null,
  isProxied: false,
  ...change,
});

it('a quorum is lost when too few members answer and nobody leads', () => {
  const lost = { code: 'NO_LEADER', data: { endpoint: sampleRow(0).endpoint } };
  expect(lostQuorum(members({}))).toEqual(lost);
});

it.each<[string, MembersState | null]>([
  ['while nothing is known', null],
  ['while somebody leads', members({ leader: { memberId: '1', name: 'n1', term: '7' } })],
  ['during an election', members({ rows: [sampleRow(0), sampleRow(1), down(2)] })],
  ['for members that were removed', members({ rows: [sampleRow(0), { ...down(1), isUnlisted: true }] })],
  ['when nobody answers, which says itself why', members({ rows: [down(0), down(1), down(2)] })],
])('a quorum is not said to be lost %s', (_when, state) => {
  expect(lostQuorum(state)).toBeNull();
});
