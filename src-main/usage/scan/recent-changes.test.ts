import { toText } from '@shared/bytes';
import { expect, it } from 'vitest';
import { Segments } from '../../base/bytes/segments';
import { RecentChanges } from './recent-changes';

const newChanges = () => new RecentChanges(1n, new Segments([Buffer.from('/')]), 100);
const entry = (key: string, version: bigint) => ({
  key: Buffer.from(key),
  value: new Uint8Array(),
  version,
  lease: 0n,
  createRevision: 0n,
  modRevision: 0n,
});

it('keys that came and went are added up in the folder that they share', () => {
  const changes = newChanges();
  for (let at = 0; at < 1001; at++) {
    changes.take(entry(`/jobs/${at}/state`, 1n), false);
    changes.take(entry(`/jobs/${at}/state`, 0n), true);
  }
  expect(changes.isComplete).toBe(true);
  expect(changes.ofKeys).toHaveLength(1);
  expect(changes.ofFolders.map(({ key, puts, deletions }) => [toText(key), puts, deletions])).toEqual([
    ['/jobs/', 1000, 1000],
  ]);
});

it('with too many lasting keys, those that are kept have all their changes', () => {
  const changes = newChanges();
  for (const version of [1n, 2n])
    for (let at = 0; at < 500; at++) changes.take(entry(`/${at}`, version), false);
  expect(changes.isComplete).toBe(false);
  expect(changes.ofKeys.map(({ puts }) => puts)).toEqual(Array(100).fill(2));
});
