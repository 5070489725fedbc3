import { expect, it } from 'vitest';
import { watchOf } from '../watch.fixture';
import { droppedText } from './dropped';

it.each([
  [0, null, '10 older rows dropped'],
  [10, null, null],
  [7, null, '3 older rows dropped'],
  [7, 2, '3 older rows in the file'],
  [2, 7, '3 older rows in the file · 5 older rows dropped'],
])('leaves out the %i rows that were dropped before a clear (file from %s)', (droppedAtClear, from, text) => {
  const file = {
    purpose: 'keep',
    path: '/f',
    state: 'writing',
    failure: null,
    events: 9,
    bytes: 90,
  } as const;
  const files = from === null ? [] : [{ ...file, droppedBefore: from }];
  expect(droppedText(watchOf('a', { dropped: 10, droppedAtClear, files }))).toBe(text);
});
