import { expect, it, onTestFinished, vi } from 'vitest';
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

it('keeps its past when the clock is set back', () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(100_000);
  const steady = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => void vi.restoreAllMocks());
  const times = new RevisionTimes();
  times.note(5n);
  clock.mockReturnValue(50_000);
  steady.mockReturnValue(20_000);
  times.note(8n);
  expect(times.around(40_000)).toEqual({ at: 30_000, revision: 5n });
  expect(times.around(50_000)?.revision).toBe(8n);
});
