import type { Backup } from '@shared/contract/backups';
import { expect, it } from 'vitest';
import { surplusOf } from './surplus';

const backup = (id: string, more: Partial<Backup> = {}): Backup => ({
  id,
  connection: { kind: 'remote', id: 'prod' },
  name: 'prod',
  path: `/backups/${id}.db`,
  takenAt: '2027-01-01T00:00:00.000Z',
  bytes: 20_512,
  sha256: '',
  endpoint: 'http://127.0.0.1:2379',
  version: '3.6.0',
  clusterId: 'a1',
  isCurrent: true,
  origin: 'schedule',
  ...more,
});
const deleted = (older: Backup[], newest: Backup, keep: number) =>
  surplusOf([...older, newest], newest, keep).map(({ id }) => id);

it('a schedule deletes its oldest backups', () => {
  expect(deleted([backup('a'), backup('b'), backup('c')], backup('d'), 2)).toEqual(['a', 'b']);
  expect(deleted([backup('a')], backup('b'), 2)).toEqual([]);
});

it('it keeps those of the user, of another connection and of another cluster at the same address', () => {
  const others = [
    backup('user', { origin: 'user' }),
    backup('connection', { connection: { kind: 'remote', id: 'staging' } }),
    backup('cluster', { clusterId: 'b2' }),
  ];
  expect(deleted(others, backup('new'), 1)).toEqual([]);
});

it('a backup without a quorum pushes out only others like it', () => {
  const unconfirmed = { isCurrent: false };
  expect(deleted([backup('a'), backup('b', unconfirmed)], backup('c', unconfirmed), 1)).toEqual(['b']);
});
