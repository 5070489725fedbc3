import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { silentLog } from '../../base/log';
import { Bindings } from './bindings';

const connection = { kind: 'remote', id: 'a' } as const;
const set = Uint8Array.of(1, 2, 3);
let folder: string;
let isThere: boolean;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-schemas-'));
  isThere = true;
});
afterEach(() => rmSync(folder, { recursive: true }));

const opened = () => new Bindings(folder, () => isThere, silentLog);
const binding = (prefix: string, suffix: string, type: string) => ({
  connection,
  prefix: Buffer.from(prefix),
  suffix: Buffer.from(suffix),
  type,
  set,
});
const typeAt = (key: string) => opened().messageOf(connection, Buffer.from(key))?.type;

it('the most specific binding of a connection counts, also after a restart', () => {
  opened().bind(binding('/v/', '', 'Any'));
  opened().bind(binding('/v/', '/Shard', 'Shard'));
  opened().bind(binding('/v/zone/', '', 'Zone'));
  expect(['/v/a', '/v/a/Shard', '/v/zone/Shard', '/v'].map(typeAt)).toEqual([
    'Any',
    'Shard',
    'Zone',
    undefined,
  ]);
  expect(opened().messageOf(connection, Buffer.from('/v/'))?.set).toEqual(set);
  expect(opened().messageOf({ kind: 'local', cluster: 'a' }, Buffer.from('/v/'))).toBeNull();
});

it('a binding replaces that of the same keys, and can be removed', () => {
  opened().bind(binding('a', '', 'Old'));
  opened().bind(binding('a', '', 'New'));
  expect(opened().of(connection).value.bindings).toMatchObject([{ type: 'New' }]);
  opened().unbind(connection, binding('a', '', ''));
  expect(typeAt('a')).toBeUndefined();
});

it('bindings and schemas go with a deleted connection, but not with one that could not be read', () => {
  const running = opened();
  running.bind(binding('a', '', 'A'));
  isThere = false;
  opened().retain();
  expect(typeAt('a')).toBe('A');
  running.retain();
  expect(JSON.parse(readFileSync(join(folder, 'schemas.json'), 'utf8'))).toEqual({
    version: 1,
    bindings: [],
    sets: {},
  });
  expect(() => running.bind(binding('a', '', 'A'))).toThrow('NOT_FOUND');
});

it('no more is kept than can be read again', () => {
  expect(() => opened().bind({ ...binding('a', '', 'A'), set: new Uint8Array(7 * 2 ** 20) })).toThrow('full');
});
