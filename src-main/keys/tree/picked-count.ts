import { startsWith } from '@shared/bytes';
import type { Picked } from '@shared/contract/picked';
import type { Live } from '../../base/live';
import { type LiveKeys, prefixOrdinals } from '../index/live-keys';

interface Entry {
  readonly path: Uint8Array;
  readonly isFolder: boolean;
  readonly isPicked: boolean;
}

/** How many of the keys are picked. Each read costs a binary search or two for each entry, however large its folder is. */
export function countPicked(keys: LiveKeys, picked: Picked): Live<number> {
  const { index } = keys;
  const entries = decisive([...entriesOf(picked, true), ...entriesOf(picked.except, false)]);
  function sizeOf({ path, isFolder }: Entry): number {
    if (!isFolder) return index.has(path) ? 1 : 0;
    const { from, to } = prefixOrdinals(index, path);
    return to - from;
  }
  return {
    get value() {
      return entries.reduce((sum, entry) => sum + (entry.isPicked ? 1 : -1) * sizeOf(entry), 0);
    },
    onChange: (listener) => keys.onChange(listener),
  };
}

function entriesOf({ keys, folders }: Picked['except'], isPicked: boolean): Entry[] {
  return [
    ...folders.map((path) => ({ path, isFolder: true, isPicked })),
    ...keys.map((path) => ({ path, isFolder: false, isPicked })),
  ];
}

/** The entries that say something else than the folder around them. */
function decisive(entries: Entry[]): Entry[] {
  entries.sort((a, b) => Buffer.compare(a.path, b.path) || Number(b.isFolder) - Number(a.isFolder));
  let around: Entry[] = [];
  return entries.filter((entry) => {
    around = around.filter(({ path }) => startsWith(entry.path, path));
    const differs = entry.isPicked !== (around.at(-1)?.isPicked ?? false);
    if (entry.isFolder) around.push(entry);
    return differs;
  });
}
