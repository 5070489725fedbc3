import { expect, it } from 'vitest';
import { findClusterBreak } from './cluster-break';

/** The text, cut wherever a cursor stops on its way through. */
function partsOf(text: string, forward: boolean): string[] {
  const parts: string[] = [];
  for (let at = forward ? 0 : text.length; forward ? at < text.length : at > 0;) {
    const next = findClusterBreak(text, at, forward);
    parts.push(text.substring(at, next));
    at = next;
  }
  return forward ? parts : parts.reverse();
}

it.each([true, false])('real characters stay whole; forward: %s', (forward) => {
  const family = ['👨', '👩', '👧', '👦'].join('\u200d');
  const characters = ['a', 'e\u0301', family, ...Array<string>(21).fill('🇩🇪'), 'b', '😀', family];
  expect(partsOf(characters.join(''), forward)).toEqual(characters);
});

it.each([true, false])('an endless character is cut between code points; forward: %s', (forward) => {
  for (const unit of ['\u0301', '👩\u200d', '\u{e0100}\u{e0100}\u0301'])
    for (const part of partsOf(`a${unit.repeat(200)}`, forward)) expect(part).toMatch(/^\P{Cs}{1,25}$/u);
});
