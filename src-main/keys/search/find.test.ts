import type { KeysStatus } from '@shared/contract/keys';
import { emptyQuery } from '@shared/contract/search';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LiveValue } from '../../base/live';
import { silentLog } from '../../base/log';
import { EtcdClient } from '../../etcd/client/client';
import { LiveKeys } from '../index/live-keys';
import { allKeys } from '../source/source';
import { completionsOf } from './complete';
import { fuzzyKeys } from './fuzzy';
import { MAX_HITS, Search } from './search';
import { walk } from './walk';

const bytes = (text: string) => new TextEncoder().encode(text);
const textOf = (key: Uint8Array) => Buffer.from(key).toString();
const numbered = (length: number) => Array.from({ length }, (_, n) => `/${String(n).padStart(6, '0')}`);
function keysOf(names: readonly string[]): LiveKeys {
  const keys = new LiveKeys();
  for (const name of names) keys.insert(bytes(name));
  return keys;
}

it.each([
  ['', ['/ 4', 'app|| 1']],
  ['/a', ['/a/ 2', '/ab null']],
  ['/a/', ['/a/10.0.0.1:80 null', '/a/c/ 1']],
  ['/ab', []],
])('completes "%s" to the end of a segment', (typed, expected) => {
  const { paths } = completionsOf(
    keysOf(['/a', '/a/10.0.0.1:80', '/a/c/d', '/ab', 'app||x']),
    bytes(typed),
  ).value;
  expect(paths.map(({ path, keys }) => `${textOf(path)} ${keys}`)).toEqual(expected);
});

it.each([
  ['lead', ['/leader/id', '/service/batman/leader', '/l/xe/xa/xd']],
  ['BAT ldr', ['/service/batman/leader']],
  ['999', ['/000999']],
])('goes to the best keys for "%s" first', async (typed, best) => {
  const { index } = keysOf([...numbered(1000), '/l/xe/xa/xd', '/leader/id', '/service/batman/leader']);
  const found = (await fuzzyKeys(index, bytes(typed))).map(textOf);
  expect(found).toEqual(best);
});

it('walks over each key once while others come and go', async () => {
  const names = numbered(2000);
  const { index } = keysOf(names);
  const seen: string[] = [];
  const slices = walk(index, allKeys, undefined, ({ chunk, from, to }) => {
    for (let at = from; at < to; at++) seen.push(textOf(chunk.view(at)));
    return 'enough';
  });
  for await (const count of slices) {
    for (const name of seen.slice(-count / 2)) index.delete(bytes(name));
    index.insert(bytes(`!${seen.length}`));
  }
  expect(seen).toEqual(names);
});

it('says that there are more hits than it keeps', async () => {
  const status = new LiveValue<KeysStatus>({
    phase: { kind: 'live' },
    keys: 0,
    revision: '1',
    scope: { kind: 'all' },
    relisted: null,
  });
  const client = new EtcdClient({ endpoints: [], log: silentLog });
  onTestFinished(() => client.dispose());
  const listed = { keys: keysOf(numbered(MAX_HITS + 1)), status, changesOf: vi.fn() };
  const search = new Search(emptyQuery);
  await search.run({ listed, client, contents: vi.fn(), matchBatch: vi.fn() }, new AbortController().signal);
  expect([search.state.value.phase, search.list().length]).toEqual(['full', MAX_HITS]);
});
