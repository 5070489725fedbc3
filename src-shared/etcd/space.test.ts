import { expect, test } from 'vitest';
import { defragmentOrder, fullestOf, fullnessOf } from './space';

test('a database is nearly full from 80 % of its quota on', () => {
  expect([79, 80, 100].map((size) => fullnessOf({ size, quota: 100 }))).toEqual(['roomy', 'nearly', 'full']);
  expect(fullnessOf({ size: 100, quota: null })).toBe('roomy');
});

test('the fullest member is measured by its own quota', () => {
  const of = (...spaces: [size: number, quota: number | null][]) =>
    fullestOf(spaces.map(([size, quota]) => ({ size, quota })))?.size;
  expect(of([900, 8000], [700, 800])).toBe(700);
  expect(of([900, null], [700, 800])).toBe(700);
  expect(of([700, null], [900, null])).toBe(900);
});

test('a defragmentation takes the leader last, and no learner', () => {
  const members = ['leader', 'learner', 'follower'].map((role) => ({
    role,
    isLeader: role === 'leader',
    isLearner: role === 'learner',
  }));
  expect(defragmentOrder(members).map(({ role }) => role)).toEqual(['follower', 'leader']);
});
