import { expect, it } from 'vitest';
import { CompressedPage } from './compressed-page';

it('a page has the same items before and after it is full, and then takes no more', () => {
  const items = [{ text: 'two\nlines' }, { text: 'ä \u{1f511} \ud800 \0' }, { text: null }];
  const page = new CompressedPage<unknown>();
  expect(items.map((item) => page.add(item, 10))).toEqual([0, 1, 2]);
  expect(page.turnIfFull().items).toEqual(items);
  expect(page.add('large', 2 ** 20)).toBe(3);
  expect(page.turnIfFull().items).toEqual([]);
  expect(page.items).toEqual([...items, 'large']);
  expect(() => page.add('more', 1)).toThrow(RangeError);
});
