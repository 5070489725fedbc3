import { expect, it, onTestFinished } from 'vitest';
import { toDisposable } from '../../base/lifecycle';
import { LiveKeys } from '../index/live-keys';
import { TreeView } from '../tree/tree-view';
import { SortedFolder } from './sorted-folder';

const bytes = (text: string) => new TextEncoder().encode(text);
const text = (key: Uint8Array) => new TextDecoder().decode(key);

it('sorts more keys and folders than one batch takes, and reads each key once', async () => {
  const cells = new Map<string, number>();
  for (let n = 0; n < 25_000; n++) cells.set(`/a/k${n}`, (n * 7919) % 25_000);
  const folders = Array.from({ length: 2500 }, (_, n) => `/a/f${1000 + n}/`);
  // Every other folder is also a key.
  const bare = folders.filter((_, n) => n % 2 === 0);
  for (const [n, folder] of folders.entries()) if (n % 2 === 1) cells.set(folder, -n);
  const keys = new LiveKeys();
  for (const key of ['/a/', '/b', ...cells.keys(), ...folders.map((folder) => `${folder}x`)])
    keys.insert(bytes(key));
  const tree = new TreeView(keys, { delimiters: [bytes('/')], filter: bytes(''), expanded: [] });
  onTestFinished(() => tree.dispose());
  await expect.poll(() => tree.summary.value.searched).toBe(keys.index.size);

  const read: string[] = [];
  const sorted = new SortedFolder(tree.children(bytes('/a/')), {
    read(ranges, { take }) {
      for (const { key, rangeEnd } of ranges)
        for (let at = keys.index.rank(key), end = keys.index.rank(rangeEnd); at < end; at++) {
          const found = keys.index.at(at);
          const cell = cells.get(text(found));
          if (cell !== undefined) read.push(text(found));
          take(found, String(cell ?? 'no child'));
        }
      return Promise.resolve();
    },
    onChange: () => toDisposable(() => undefined),
    dispose: () => undefined,
  });
  onTestFinished(() => sorted.dispose());
  await expect.poll(() => sorted.sorting.value.isSorted, { timeout: 20_000 }).toBe(true);

  const expected = [...bare, ...[...cells].sort(([, one], [, other]) => one - other).map(([key]) => key)];
  expect(sorted.length).toBe(expected.length);
  for (const from of [0, 1200, 2450, expected.length - 100])
    expect(sorted.rows(from, from + 100).map(({ path }) => text(path))).toEqual(
      expected.slice(from, from + 100),
    );
  expect(read).toEqual([...cells.keys()].sort());
});
