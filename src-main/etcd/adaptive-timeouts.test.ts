import { expect, it } from 'vitest';
import { AdaptiveTimeouts } from './adaptive-timeouts';

const hearing = (timeouts: AdaptiveTimeouts, tookMs: number) => {
  for (let answers = 0; answers < 10; answers++) timeouts.heard(tookMs);
  return timeouts.roundTripMs;
};

it('a slow link has more time, and a server that answers ever more slowly has not', () => {
  const timeouts = new AdaptiveTimeouts();
  expect(hearing(timeouts, 500)).toBe(500);
  expect(hearing(timeouts, 10_000)).toBe(3000);
  expect(hearing(timeouts, 100_000)).toBe(3000);
  expect(hearing(timeouts, 20)).toBe(20);
});

it('a link that is said to be slower has the time that was asked for', () => {
  expect(hearing(new AdaptiveTimeouts(20_000), 15_000)).toBe(15_000);
  expect(hearing(new AdaptiveTimeouts(20_000), 100_000)).toBe(20_000);
});

it('a link that has become slow has more time at once, and a fast answer ends that', () => {
  const timeouts = new AdaptiveTimeouts();
  hearing(timeouts, 1);
  timeouts.measured(1200);
  expect(timeouts.roundTripMs).toBe(1200);
  timeouts.heard(1);
  expect(timeouts.roundTripMs).toBe(1);
});

it('a ping outlasts the round trip that must work', () => {
  expect([2000, 8000].map((ms) => new AdaptiveTimeouts(ms).pingMs)).toEqual([5000, 16_000]);
});
