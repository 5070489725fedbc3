import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { database, PAGE } from '../../etcd/backend/bolt-pages.fixture';
import { databaseOf, storedVersions } from './stored-versions';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-test-bolt-'));
  file = databaseOf(folder);
  mkdirSync(join(folder, 'member', 'snap'), { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true }));

it('data says its minor version', () => {
  writeFileSync(file, database());
  expect(storedVersions([folder, join(folder, 'none')])).toEqual({ kind: 'minor', minor: '3.6' });
});

it.each([
  ['3.5.0', true, 'downgraded'],
  ['3.5.0', false, 'minor'],
  ['3.4.0', true, 'minor'],
])('data of 3.5 with a downgrade to %s, enabled: %s, says %s', (target, enabled, kind) => {
  const put = (to: string, key: string, value: string) => {
    mkdirSync(join(to, 'member', 'snap'), { recursive: true });
    writeFileSync(databaseOf(to), database(key, value));
  };
  put(folder, 'clusterVersion', '3.5.0');
  put(join(folder, 'other'), 'downgrade', JSON.stringify({ 'target-version': target, enabled }));
  expect(storedVersions([folder, join(folder, 'other')])).toEqual({ kind, minor: '3.5' });
});

it('without a database there is no data, and a damaged one says nothing', () => {
  expect(storedVersions([folder])).toEqual({ kind: 'empty' });
  writeFileSync(file, 'x');
  expect(storedVersions([folder])).toEqual({ kind: 'silent' });
});

it('whatever a file holds, reading it ends', () => {
  let seed = 1;
  const random = (below: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % below;
  };
  const whole = database();
  const kinds = new Set<string>();
  for (let round = 0; round < 500; round++) {
    const mutated = Buffer.from(whole);
    for (let change = 0; change <= random(4); change++) {
      const at = random(4) * PAGE + random(120);
      mutated[at] = random(3) === 0 ? 0xff : random(256);
    }
    writeFileSync(file, mutated.subarray(0, random(8) === 0 ? random(mutated.length) : undefined));
    kinds.add(storedVersions([folder]).kind);
  }
  expect(kinds).toEqual(new Set(['minor', 'silent']));
});
