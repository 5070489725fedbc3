import { expect, it } from 'vitest';
import { wordsAfter } from './completion';

it.each([
  ['title: T\n', 'steps: ', 'say: '],
  ['workload:\n  keys: 5\n  ', 'perSecond: ', 'steps: '],
  ['steps:\n  - title: T\n    ', 'say: ', 'kill: '],
  ['steps:\n  - do:\n      - ', 'kill: ', 'say: '],
  ['steps:\n  - do:\n      - heal: all\n  - ', 'title: ', 'kill: '],
  ['steps:\n  - do:\n      - cut-off: ', 'leader', 'healthy'],
])('after %j a drill may have %j, but not %j', (before, fits, other) => {
  expect(wordsAfter(before)).toContain(fits);
  expect(wordsAfter(before)).not.toContain(other);
});

it('nothing is offered inside a text', () => {
  expect(wordsAfter('about: >-\n  ')).toEqual([]);
  expect(wordsAfter('title: Kill the ')).toEqual([]);
});
