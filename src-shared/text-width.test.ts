import { expect, it } from 'vitest';
import { padToWidth, textWidth } from './text-width';

it.each([
  ['node', 4],
  ['节点：n1', 8],
  ['e\u0301', 1],
  ['𠮷🙂', 4],
])('%s takes %i columns', (text, width) => {
  expect(textWidth(text)).toBe(width);
  expect(textWidth(padToWidth(text, 10))).toBe(10);
});
