import { expect, it } from 'vitest';
import { Patience } from './patience';

const hearing = (patience: Patience, tookMs: number) => {
  for (let answers = 0; answers < 10; answers++) patience.heard(tookMs);
  return patience.roundTripMs;
};

it('a slow link has more time, and a server that answers ever more slowly has not', () => {
  const patience = new Patience();
  expect(hearing(patience, 500)).toBe(500);
  expect(hearing(patience, 10_000)).toBe(3000);
  expect(hearing(patience, 100_000)).toBe(3000);
  expect(hearing(patience, 20)).toBe(20);
});

it('a link that is said to be slower has the time that was asked for', () => {
  expect(hearing(new Patience(20_000), 15_000)).toBe(15_000);
  expect(hearing(new Patience(20_000), 100_000)).toBe(20_000);
});

it('a link that has become slow has more time at once, and a fast answer ends that', () => {
  const patience = new Patience();
  hearing(patience, 1);
  patience.measured(1200);
  expect(patience.roundTripMs).toBe(1200);
  patience.heard(1);
  expect(patience.roundTripMs).toBe(1);
});

it('a ping outlasts the round trip that must work', () => {
  expect([2000, 8000].map((ms) => new Patience(ms).pingMs)).toEqual([5000, 16_000]);
});
