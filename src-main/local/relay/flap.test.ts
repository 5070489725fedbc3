import { expect, it } from 'vitest';
import { flapAt } from './flap';

it.each([
  [0, { isDown: false, left: 2000 }],
  [1999, { isDown: false, left: 1 }],
  [2000, { isDown: true, left: 1000 }],
  [2999, { isDown: true, left: 1 }],
  [3000, { isDown: false, left: 2000 }],
])('a link that is up for 2 s and down for 1 s goes on after %i ms', (now, expected) => {
  expect(flapAt({ upMs: 2000, downMs: 1000 }, now)).toEqual(expected);
});
