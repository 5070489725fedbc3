import { expect, it } from 'vitest';
import { withShortLines } from './short-lines';
import { type ShownDiff, shownDiff } from './shown-diff';

const words = Array.from({ length: 5000 }, (_, at) => `item${at} `).join('');
const emoji = '👍 '.repeat(20_000);

/** Makes the second text from the first text and the changes. */
function applied({ before, after, changes }: ShownDiff): string {
  return changes.reduceRight(
    (text, { fromA, toA, fromB, toB }) => text.slice(0, fromA) + after.slice(fromB, toB) + text.slice(toA),
    before,
  );
}

it.each([
  ['one changed letter', `${words}1${words}`, `${words}2${words}`],
  ['a new beginning', words, `new ${words}`],
  ['a long removal', `${words}end`, 'end'],
  ['a long addition', 'start', `start${words}`],
  ['emoji', `${emoji}1`, `${emoji}2`],
])('a long line with %s gets breaks, which add no change', (_, before, after) => {
  const whole = shownDiff(before, after);
  const short = withShortLines(whole);
  const lines = `${short.before}\n${short.after}`.split('\n');
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(10_000);
  expect(lines.join('')).toBe(before + after);
  expect(lines.filter((line) => /\p{Surrogate}/u.test(line))).toEqual([]);
  expect(short.changes).toHaveLength(whole.changes.length);
  expect(applied(short)).toBe(short.after);
});

it('short lines stay as they are', () => {
  const lines = words.replaceAll(' ', '\n');
  const whole = shownDiff(`${lines}1\n${lines}`, `${lines}2\n${lines}`);
  expect(withShortLines(whole)).toEqual(whole);
});
