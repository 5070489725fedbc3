import { toText } from '@shared/bytes';
import { beforeEach, expect, it } from 'vitest';
import { Tabs } from './tabs';

const key = (text: string) => ({ kind: 'key', path: new TextEncoder().encode(text) }) as const;
/** A tab that is not kept has a question mark, and the current one stands in brackets. */
const row = ({ all, current }: Tabs) =>
  all.value
    .map((tab) => `${toText(tab.path)}${tab.isKept ? '' : '?'}`)
    .map((name, at) => (all.value[at] === current.value ? `[${name}]` : name))
    .join(' ');

function kept(...names: string[]): Tabs {
  const tabs = new Tabs('tabs');
  for (const name of names) {
    tabs.show(key(name));
    tabs.keep(key(name));
  }
  return tabs;
}
beforeEach(() => sessionStorage.clear());

it('browsing reuses one tab, and leaves the kept ones', () => {
  const tabs = kept('a');
  for (const name of ['b', 'c', 'a']) tabs.show(key(name));
  expect(row(tabs)).toBe('[a] c?');
});

it('closing the current tab shows its neighbour, and closing another changes nothing else', () => {
  const tabs = kept('a', 'b', 'c', 'd');
  tabs.show(key('b'));
  const rows = ['b', 'a', 'd', 'c'].map((name) => (tabs.close(key(name)), row(tabs)));
  expect(rows).toEqual(['a [c] d', '[c] d', '[c]', '']);
  expect(tabs.selection.value).toBeNull();
});

it('a renamed tab keeps its place, or joins the tab of its new name', () => {
  const tabs = kept('a', 'b', 'c');
  tabs.rename(key('a'), key('x').path);
  expect(row(tabs)).toBe('x b [c]');
  tabs.rename(key('c'), key('x').path);
  expect(row(tabs)).toBe('[x] b');
});

it('the kept tabs come back with their exact bytes, and the last is shown', () => {
  kept('a\\', 'b\n').show(key('c'));
  expect(row(new Tabs('tabs'))).toBe('a\\\\ [b\\x0a]');
});

it.each(['{', '[1]', '[{"kind":"key","path":"\\\\q"}]'])('%s in the storage gives no tabs', (text) => {
  sessionStorage.setItem('tabs', text);
  expect(row(new Tabs('tabs'))).toBe('');
});
