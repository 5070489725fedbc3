import { expect, it } from 'vitest';
import { verdictText } from './words';

const judged = { kind: 'judged', member: 'n1', isAbove: false } as const;

it.each([
  [0.97, 'n1 uses 97% of its quota.'],
  [1.22, 'n1 is full, at 122% of its quota. etcd refuses writes'],
])('a database at %d of its quota is told as it is', (value, text) => {
  expect(verdictText('size', { ...judged, value, level: 'critical', limit: 0.95, unjudged: [] })).toContain(
    text,
  );
});

it('the verdict on the CPU says that it is an average', () => {
  expect(verdictText('cpu', { ...judged, value: 0.025, level: 'ok', limit: null, unjudged: [] })).toContain(
    'On average, n1 used the most: 2.5%.',
  );
});
