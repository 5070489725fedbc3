import { expect, it } from 'vitest';
import { tabNames } from './tab-names';

const bytes = (text: string) => new TextEncoder().encode(text);

it.each([
  ['/a/port /a/export /a/db/', 'port export db/'],
  ['/prod/db/host /test/db/host /test/cache/host', 'prod/db/host test/db/host cache/host'],
  ['host a/host /', 'host a/host /'],
  ['/a/ /a/', '/a/ /a/'],
])('the tabs of %s are called %s', (paths, names) => {
  expect(tabNames(paths.split(' ').map(bytes), [bytes('/')]).join(' ')).toBe(names);
});
