import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { KeyValueSchema } from '../../etcd/gen/mvcc_pb';
import { Backlog } from './backlog';

/** Writes two keys in turn, six times. */
function backlogOf(bytes: number) {
  const backlog = new Backlog(() => true);
  const kv = create(KeyValueSchema, { value: new Uint8Array(bytes) });
  for (let revision = 1; revision <= 6; revision++)
    backlog.add({ key: revision % 2 ? 'a' : 'b', kv, when: { revision: String(revision), at: 0 } });
  const taken = backlog.take().map(({ key, when }) => `${key}${when.revision}${when.isSum ? ' sum' : ''}`);
  expect(backlog.take()).toEqual([]);
  return taken;
}

it('small changes are all kept, in order', () => {
  expect(backlogOf(1000)).toEqual(['a1', 'b2', 'a3', 'b4', 'a5', 'b6']);
});

it('large changes are summed up, and say so', () => {
  expect(backlogOf(500_000)).toEqual(['a5 sum', 'b5 sum', 'b6']);
});

it('many small changes are summed up, without the keys that came and went', () => {
  const backlog = new Backlog((key) => key === 'shown');
  const kv = create(KeyValueSchema);
  const when = { revision: '2', at: 0 };
  backlog.add({ key: 'shown', kv: null, when });
  backlog.add({ key: 'new', kv, when });
  for (let n = 0; n < 50_000; n++)
    for (const each of [kv, null]) backlog.add({ key: `${n}`, kv: each, when });
  const changes = backlog.take();
  expect(changes.length).toBeLessThanOrEqual(3000);
  expect(changes.slice(0, 2)).toEqual([
    { key: 'shown', kv: null, when: { ...when, isSum: true } },
    { key: 'new', kv, when: { ...when, isSum: true } },
  ]);
});
