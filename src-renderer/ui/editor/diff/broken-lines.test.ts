import { expect, it } from 'vitest';
import { withBrokenWords } from './broken-lines';

const longestLine = (text: string) => Math.max(...text.split('\n').map((line) => line.length));

it.each([
  ['a letter with accents', `e${'\u0301'.repeat(5000)}`],
  ['letters of both directions', 'a\u0628'.repeat(2500)],
  ['emoji', '👍'.repeat(2500)],
])('a word that is %s is broken into lines, and keeps its characters', (_, word) => {
  const broken = withBrokenWords(`before ${word} after`);
  expect(longestLine(broken)).toBeLessThanOrEqual(1010);
  expect(broken.replaceAll('\n', '')).toBe(`before ${word} after`);
});

it.each([
  ['Arabic text', 'مرحبا بالعالم '.repeat(400)],
  ['base64', 'aGVsbG8='.repeat(1000)],
])('a long line of %s stays as it is', (_, line) => {
  expect(withBrokenWords(line)).toBe(line);
});
