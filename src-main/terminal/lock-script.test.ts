import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { refusingWrites } from './lock-script';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-test-it's lock-"));
  for (const line of ['locked', 'open']) writeFileSync(join(folder, line), `${line}\n`);
});
afterAll(() => rmSync(folder, { recursive: true }));

function passes(line: string, file = 'locked', atStart = 'open'): boolean {
  const script = refusingWrites({ file: join(folder, file), atStart });
  return spawnSync('/bin/sh', ['-c', script, 'etcdctl', ...line.split(' ')]).status === 0;
}

it.each([
  '',
  'get put',
  'get --prefix /a',
  '-w table endpoint --cluster status',
  '--debug --endpoints a member list',
  '-wjson --user=a:b lease timetolive 1 --keys',
  'watch k -- etcdctl put a b',
  'snapshot save backup.db',
  'member',
  'put --help',
])('a locked terminal runs "etcdctl %s"', (line) => expect(passes(line)).toBe(true));

it.each([
  'put get list',
  'del --prefix /',
  '--user get put a b',
  '-w get del a',
  'put -- a --help',
  'pu a b',
  'txn',
  'lock name',
  'elect name me',
  'make-mirror elsewhere',
  'check perf',
  'defrag',
  'compaction 3',
  'move-leader 1',
  'alarm disarm',
  'auth enable',
  'lease keep-alive 1',
  'member remove list',
  'user add get',
  'a-command-of-tomorrow',
])('a terminal runs "etcdctl %s" only while it is unlocked', (line) => {
  expect([passes(line), passes(line, 'open')]).toEqual([false, true]);
});

it('what outlives its terminal keeps the lock that the terminal began with', () => {
  expect([passes('put a b', 'gone', 'locked'), passes('put a b', 'gone', 'open')]).toEqual([false, true]);
});
