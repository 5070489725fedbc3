import { expect, test } from 'vitest';
import { freeColours } from './connection-colour';

test.each([
  ['any colour at first', [], [], [0, 1, 2, 3, 4, 5, 6, 7]],
  ['a colour that nobody has', [0, 1, 9], [2, 3], [4, 5, 6, 7]],
  ['the colour of a local cluster before that of a saved connection', [0, 1, 2, 3, 4, 5], [6, 6, 7], [7]],
  ['a colour even when all are taken', [0, 0, 1, 2, 3, 4, 5, 6, 7], [1, 2, 3, 4, 5], [6, 7]],
])('a new local cluster gets %s', (_, saved, local, free) => {
  expect(freeColours(saved, local)).toEqual(free);
});
