import type { MemberRow } from '@shared/contract/members';
import { expect, test } from 'vitest';
import { sampleMembers, sampleRow, sampleStatus, unreachable } from './sample';
import { vacancyOf } from './vacancy';

const refused = {
  failure: {
    code: 'ENDPOINT_UNREACHABLE',
    data: { endpoint: 'http://e', reason: { kind: 'refused' } },
  },
} as const;
const leaderless = (index: number) => sampleRow(index, { status: sampleStatus(index, { leader: null }) });
const vacancyAmong = (rows: MemberRow[]) => vacancyOf(sampleMembers(rows));

test('nobody knows who leads when no member answers', () => {
  expect(vacancyAmong([])).toBe('unknown');
  expect(vacancyAmong([sampleRow(0, refused), sampleRow(1, { ...refused, status: null })])).toBe('unknown');
});

test('there is no leader when those that answer know of none, or name one whose process is gone', () => {
  expect(vacancyAmong([leaderless(1), leaderless(2)])).toBe('none');
  expect(vacancyAmong([sampleRow(0, unreachable), sampleRow(1)])).toBe('none');
});

test('a leader that its followers name and that does not answer is silent', () => {
  expect(vacancyAmong([sampleRow(0, refused), sampleRow(1), sampleRow(2)])).toBe('silent');
});

test('a leader that answers and has stepped down is not silent, although a follower still names it', () => {
  expect(vacancyAmong([leaderless(0), sampleRow(1)])).toBe('none');
});

test('a learner alone does not tell who leads', () => {
  expect(vacancyAmong([sampleRow(1, { status: sampleStatus(1, { isLearner: true }) })])).toBe('unknown');
});
