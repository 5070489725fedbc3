import { expect, test } from 'vitest';
import { SizeTrend } from './growth';

/** One size a minute. */
function trendOf(...sizes: number[]): SizeTrend {
  const trend = new SizeTrend();
  for (const [minute, size] of sizes.entries()) trend.note(minute * 60_000, size);
  return trend;
}

test('a steady growth gives its rate, and the time until the quota', () => {
  const trend = trendOf(100, 200, 300);
  expect(trend.growth(1300)).toEqual({ bytesPerHour: 6000, overMs: 120_000, fullInMs: 600_000 });
  expect(trend.growth(null)?.fullInMs).toBeNull();
});

test('a database that does not grow is never full', () => {
  expect(trendOf(100, 100).growth(200)).toMatchObject({ bytesPerHour: 0, fullInMs: null });
});

test('the trend begins anew when the database shrinks', () => {
  expect(trendOf(100, 200, 50).growth(1000)).toBeNull();
});

test('growth that is over an hour old does not count', () => {
  expect(trendOf(1, ...Array<number>(61).fill(500)).growth(1000)?.bytesPerHour).toBe(0);
});
