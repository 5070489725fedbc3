import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DataPresence, isDeleted } from './data-presence';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-test-data-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const member = () => join(folder, 'member');

function makeData(): void {
  for (const file of [join(member(), 'snap', 'db'), join(member(), 'wal', '0.wal')]) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '');
  }
}

it('data that a starting process has not made yet is not gone', () => {
  const data = new DataPresence(folder);
  expect(data.isGone(false)).toBe(false);
  makeData();
  expect([data.isGone(false), data.isGone(true)]).toEqual([false, false]);
});

it('data that was deleted or replaced is gone, also when it was so before anybody looked', () => {
  mkdirSync(member());
  const data = new DataPresence(folder);
  expect(data.isGone(false)).toBe(false);
  renameSync(member(), join(folder, 'aside'));
  expect(data.isGone(false)).toBe(true);
  mkdirSync(member());
  expect(data.isGone(false)).toBe(true);
  rmSync(member(), { recursive: true });
  expect(new DataPresence(folder).isGone(true)).toBe(true);
});

it.each([
  ['snap/db', false],
  ['wal/0.wal', true],
  ['.', false],
])('a running process misses member/%s, and a stopped one counts as deleted: %s', (part, counts) => {
  makeData();
  const data = new DataPresence(folder);
  expect([data.isGone(true), isDeleted(folder)]).toEqual([false, false]);
  rmSync(join(member(), part), { recursive: true });
  expect([data.isGone(true), data.isGone(false), isDeleted(folder)]).toEqual([true, true, counts]);
});

it('a log that was replaced in its folder is gone, also for the next app; a new database or a new file of the log is not', () => {
  makeData();
  const replace = (...path: string[]) => {
    renameSync(join(member(), ...path), join(folder, `old-${path.join('-')}`));
    writeFileSync(join(member(), ...path), '');
  };
  const data = new DataPresence(folder);
  expect(data.isGone(true)).toBe(false);
  replace('snap', 'db');
  writeFileSync(join(member(), 'wal', '1.wal'), '');
  rmSync(join(member(), 'wal', '0.wal'));
  expect(data.isGone(true)).toBe(false);
  replace('wal', '1.wal');
  const next = new DataPresence(folder, data.inodes);
  expect([data.isGone(true), data.isGone(true), next.isGone(false)]).toEqual([true, true, true]);
});
