import { expect, it } from 'vitest';
import { RevisionTimes } from './revision-times';

it('knows recent times exactly, and errs towards earlier revisions for old ones', () => {
  const times = new RevisionTimes();
  expect(times.around(0)).toBeNull();
  for (let second = 1; second <= 20_000; second++) times.note(BigInt(second), second * 1000);
  expect(times.around(19_400_500)?.revision).toBe(19_400n);
  expect(times.around(5_000_000)?.revision).toBeLessThan(5000n);
  expect(times.around(0)).toEqual({ at: 1000, revision: 1n });
});

it('forgets a revision that turns out not to be true', () => {
  const times = new RevisionTimes();
  times.note(5n, 1000);
  times.note(999n, 2000);
  times.note(6n, 3000);
  expect(times.around(2500)?.revision).toBe(5n);
});
