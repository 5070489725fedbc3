import type { Entry, Pages } from '../../base/bytes/entry';
import { Failure } from '../../base/failure';
import { Cursor } from '../cluster/cursor';
import { type Lookup, withEntries } from '../cluster/lookup';

/** A key of the target, what the source has for it, and what the target has. */
export interface Pair {
  readonly key: Uint8Array;
  readonly source: Entry | null;
  readonly target: Entry | null;
}

export type Rename = (key: Uint8Array) => Uint8Array;

/** Keys that are looked up at once. */
const PART = 1000;

/** Replaces the prefix of keys, which keeps their order. KEY_EMPTY. */
export function renaming(from: Uint8Array, to: Uint8Array): Rename {
  if (Buffer.compare(from, to) === 0) return (key) => key;
  return (key) => {
    if (to.length === 0 && key.length === from.length) throw new Failure('KEY_EMPTY', {});
    // Buffer.concat would need a view of each key, which costs more than copying its few bytes.
    const renamed = Buffer.allocUnsafe(to.length + key.length - from.length);
    renamed.set(to);
    for (let at = from.length; at < key.length; at++) renamed[to.length + at - from.length] = key[at] ?? 0;
    return renamed;
  };
}

/** A pair for each key of the source. */
export async function* lookedUp(source: Pages, rename: Rename, target: Lookup): AsyncGenerator<Pair[]> {
  for await (const page of source) {
    for (let start = 0; start < page.length; start += PART) {
      const part = page.slice(start, start + PART).map((entry) => ({ key: rename(entry.key), entry }));
      for await (const found of withEntries(target, part, ({ key }) => key))
        yield found.map(([{ key, entry }, there]) => ({ key, source: entry, target: there }));
    }
  }
}

/** A pair for each key of either side, in order. */
export async function* merged(
  sourcePages: Pages,
  rename: Rename,
  targetPages: Pages,
): AsyncGenerator<Pair[]> {
  const [sources, targets] = [new Cursor(sourcePages), new Cursor(targetPages)];
  try {
    for (;;) {
      await Promise.all([sources, targets].filter((side) => side.mustLoad).map((side) => side.load()));
      if (!sources.entry && !targets.entry) return;
      const pairs: Pair[] = [];
      while (!sources.mustLoad && !targets.mustLoad && pairs.length < PART) {
        const pair = nextPair(sources, rename, targets);
        if (!pair) break;
        pairs.push(pair);
      }
      yield pairs;
    }
  } finally {
    await Promise.all([sources.close(), targets.close()]);
  }
}

function nextPair(sources: Cursor, rename: Rename, targets: Cursor): Pair | null {
  const [source, target] = [sources.entry, targets.entry];
  const key = source && rename(source.key);
  const order = target && key ? Buffer.compare(target.key, key) : 0;
  if (target && (!key || order < 0)) {
    targets.step();
    return { key: target.key, source: null, target };
  }
  if (!key) return null;
  sources.step();
  if (!target || order > 0) return { key, source, target: null };
  targets.step();
  return { key, source, target };
}
