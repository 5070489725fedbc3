import type { MemberStatus } from '@shared/contract/members';
import { expect, test } from 'vitest';
import { sampleMembers, sampleRow, sampleStatus } from '../../members/sample';
import { summarise } from './summary';

const rowsOf = (...parts: Partial<MemberStatus>[]) =>
  parts.map((part, index) => sampleRow(index, { status: sampleStatus(index, part) }));

test('the revision of a member that is left in another term is not that of the cluster', () => {
  const rows = rowsOf({ revision: '5' }, { raftTerm: '6', revision: '7' });
  expect(summarise(sampleMembers(rows)).revision).toBe('5');
});

test('revision and term are the highest, as figures and not as text', () => {
  const rows = rowsOf({ revision: '9', raftTerm: '10' }, { revision: '10', raftTerm: '9' });
  expect(summarise(sampleMembers(rows, { leader: null }))).toMatchObject({
    revision: '10',
    term: '10',
  });
});

test('the round trip is the leader’s, and the slowest while nobody leads', () => {
  const rows = [sampleRow(0, { roundTripMs: 2 }), sampleRow(1, { roundTripMs: 7 })];
  expect(summarise(sampleMembers(rows)).roundTripMs).toBe(2);
  expect(summarise(sampleMembers(rows, { leader: null })).roundTripMs).toBe(7);
});

test('nothing is known of members that were never asked', () => {
  const nothing = { term: null, revision: null, roundTripMs: null };
  expect(summarise(sampleMembers([], { leader: null }))).toEqual(nothing);
});

test('the revision of a learner that the cluster does not list does not count', () => {
  const status = sampleStatus(1, { isLearner: true, revision: '9000000' });
  const rows = [sampleRow(0), sampleRow(1, { status, isUnlisted: true })];
  expect(summarise(sampleMembers(rows)).revision).toBe(sampleStatus(0).revision);
});
