import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { emptyQuery } from '@shared/contract/search';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { silentLog } from '../../base/log';
import { Bookmarks, MAX_BOOKMARKS } from './bookmarks';

const connection = { kind: 'remote', id: 'one' } as const;
const key = { kind: 'key', name: 'a' } as const;
let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'bookmarks-'))));
afterEach(() => rmSync(folder, { recursive: true }));
const open = (isThere = () => true) => new Bookmarks(folder, isThere, silentLog);
const saved = () => open().of(connection).value.bookmarks;

it('keeps one bookmark of each kind and name, for each connection', () => {
  const search = (text: string) => ({ kind: 'search', name: 'a', query: { ...emptyQuery, text } }) as const;
  for (const bookmark of [key, search('old'), search('new')]) open().add({ connection, bookmark });
  open().add({ connection: { kind: 'remote', id: 'other' }, bookmark: key });
  expect(saved()).toEqual([key, search('new')]);
});

it('a glob that was saved before globs had sets still finds its brackets', () => {
  const search = (mode: string, text: string) => ({
    kind: 'search',
    name: mode,
    query: { ...emptyQuery, mode, text },
  });
  const entries = [key, search('glob', '*[0]'), search('regex', '[0]')].map((bookmark) => ({
    connection,
    bookmark,
  }));
  writeFileSync(join(folder, 'bookmarks.json'), JSON.stringify({ version: 1, entries }));
  expect(saved()).toEqual([key, search('glob', '*\\x5b0]'), search('regex', '[0]')]);
});

it('forgets those of a deleted connection, but not of one that could not be read', () => {
  open().add({ connection, bookmark: key });
  open(() => false).retain(() => false);
  expect(saved()).toEqual([key]);
  open().retain(() => false);
  expect(saved()).toEqual([]);
});

it('refuses more than a window can follow', () => {
  const bookmarks = open();
  for (let n = 0; n < MAX_BOOKMARKS; n++)
    bookmarks.add({ connection, bookmark: { ...key, name: String(n) } });
  expect(() => bookmarks.add({ connection, bookmark: key })).toThrow('TOO_MANY_BOOKMARKS');
}, 30_000);
