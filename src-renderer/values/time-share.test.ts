import { expect, it } from 'vitest';
import { shareLeft, toneOf } from './time-share';

it('a lease that its holder renews in time has plenty; one that was missed has not', () => {
  const tone = (ms: number) => toneOf(shareLeft(ms, 60));
  expect([66_000, 60_000, 40_000, 20_000, 6000, -500].map(tone)).toEqual([
    'plenty',
    'plenty',
    'plenty',
    'little',
    'last',
    'last',
  ]);
});
