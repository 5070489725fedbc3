import { expect, it } from 'vitest';
import { explained } from './glossary';

it('the glossary explains whole words, and leaves the sentence as it is', () => {
  const sentence = 'terminal-1 asked for pre-votes in term 2.';
  expect(explained(sentence).flatMap(({ text, hint }) => (hint ? [text] : []))).toEqual([
    'pre-votes',
    'term',
  ]);
  expect(
    explained(sentence)
      .map(({ text }) => text)
      .join(''),
  ).toBe(sentence);
});
