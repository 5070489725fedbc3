import type { TreeRow } from '@shared/contract/keys';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { scaled } from '../../../test/support/matrix';
import { LiveKeys } from '../index/live-keys';
import { MAX_DEPTH, MAX_FOLDER } from '../../base/bytes/segments';
import { MAX_SORTED } from './outline/name-order';
import { JOINED_LEVELS } from './outline/part';
import { TreeView } from './tree-view';

const bytes = (text: string) => new TextEncoder().encode(text);
const text = (some: Uint8Array) => Buffer.from(some).toString();

interface Options {
  readonly delimiters: readonly string[];
  readonly joinChains: boolean;
  readonly byNumber: boolean;
}
interface Node {
  readonly path: string;
  readonly name: string;
  readonly isFolder: boolean;
  readonly level: number;
  readonly keys: string[];
}

/** The children of a folder, found with strings and sorted the plain way. */
function childrenOf({ path: above, level, keys }: Node, { delimiters, byNumber }: Options): Node[] {
  const pattern = new RegExp(
    `^(.*?)(${[...delimiters.map((one) => one.replace(/\W/g, '\\$&')), '$'].join('|')})`,
  );
  const nodes = new Map<string, Node>();
  for (const key of keys.filter((one) => one !== above)) {
    const rest = key.slice(above.length);
    const [found = '', before = ''] = pattern.exec(rest) ?? [];
    const isSplit = level < MAX_DEPTH && above.length + found.length <= MAX_FOLDER;
    const [segment, name] = isSplit ? [found, before] : [rest, rest];
    const node = nodes.get(segment) ?? {
      path: above + segment,
      name,
      isFolder: name !== segment,
      level: level + 1,
      keys: [],
    };
    node.keys.push(key);
    nodes.set(segment, node);
  }
  const hasDigit = ({ name }: Node) => /^\d/.test(name);
  if (!byNumber) return [...nodes.values()];
  const all = [...nodes.values()];
  if (all.length <= MAX_SORTED) {
    const padded = ({ path }: Node) => path.slice(above.length).replace(/\d+/g, (n) => n.padStart(30, '0'));
    const named = all.filter((node) => !hasDigit(node));
    named.sort((a, b) => Number(padded(a) > padded(b)) - Number(padded(a) < padded(b)));
    all.forEach((node, at) => (all[at] = hasDigit(node) ? node : (named.shift() ?? node)));
  }
  if (!all.filter(hasDigit).every(({ name }) => /^(0|[1-9]\d{0,19})$/.test(name))) return all;
  const sorted = all.filter(hasDigit).sort((a, b) => Number(BigInt(a.name) - BigInt(b.name)));
  return all.map((node) => (hasDigit(node) ? (sorted.shift() ?? node) : node));
}

function model(parent: Node, options: Options, isOpen: (path: string) => boolean, depth = 0): string[] {
  const row = (node: Node, above: string): string[] => {
    const label = above.slice(parent.path.length) + node.name;
    if (!node.isFolder) return [`${depth} key ${node.path} [${label}] 1`];
    const kind = node.keys[0] === node.path ? 'both' : 'folder';
    const [only, second] = childrenOf(node, options);
    const mayJoin = options.joinChains && node.level < JOINED_LEVELS;
    if (mayJoin && kind === 'folder' && only?.isFolder && !second) return row(only, node.path);
    const below = isOpen(node.path) ? model(node, options, isOpen, depth + 1) : [];
    return [`${depth} ${kind} ${node.path} [${label}] ${node.keys.length}`, ...below];
  };
  return childrenOf(parent, options).flatMap((node) => row(node, parent.path));
}

const rootOf = (keys: Iterable<string>): Node => ({
  path: '',
  name: '',
  isFolder: true,
  level: 0,
  keys: [...keys].sort(),
});
const foldersOf = (parent: Node, options: Options): string[] =>
  childrenOf(parent, options).flatMap((node) =>
    node.isFolder ? [node.path, ...foldersOf(node, options)] : [],
  );
const line = (row: TreeRow) => `${row.depth} ${row.kind} ${text(row.path)} [${text(row.label)}] ${row.count}`;

async function treeOf(
  keys: Iterable<string>,
  options: Options,
  allOpen = true,
  others: readonly string[] = [],
) {
  const live = new LiveKeys();
  for (const key of keys) live.insert(bytes(key));
  const [delimiters, expanded] = [options.delimiters.map(bytes), others.map(bytes)];
  const allExpandedBut = allOpen ? expanded : null;
  const tree = new TreeView(live, { ...options, delimiters, filter: bytes(''), expanded, allExpandedBut });
  await tree.reveal(bytes(''));
  return { live, tree, rows: () => tree.rows(0, tree.length) };
}

const anyOptions = fc.record({
  delimiters: fc.constantFrom(['/'], ['/', ':'], ['||'], ['/', '||', ':'], []),
  joinChains: fc.boolean(),
  byNumber: fc.boolean(),
});
const anyName = fc.constantFrom(...'a,a,a,,-,|,0,2,9,10,11,100,01,1a,a2,a10,a02,a2b,-9,-10'.split(','));
const anySegment = fc
  .tuple(anyName, fc.constantFrom('/', '/', '/', ':', '||'))
  .map((parts) => parts.join(''));
const anyFolder = fc.array(anySegment, { maxLength: 4 }).map((parts) => parts.join(''));
const fewKeys = fc.array(
  fc.tuple(anyFolder, anyName).map((parts) => parts.join('') || 'a'),
  { maxLength: 25, size: 'max' },
);
/** Lists of lists, which span several chunks. */
const manyKeys = fc
  .tuple(anyFolder, fc.constantFrom(1, 3, 12, 900), anyFolder, fc.nat(1800), fewKeys)
  .map(([top, width, middle, length, few]) => [
    ...Array.from({ length }, (_, n) => `${top}${8 + (n % width)}/${middle}${n}`),
    ...few.slice(0, 4).map((key) => top + key),
  ]);
/** Keys that branch where folders are no longer joined, or no longer split. */
const keysAtLimits = fc
  .tuple(
    fc.constantFrom('a/'.repeat(JOINED_LEVELS - 2), '/'.repeat(MAX_DEPTH - 2), 'a'.repeat(MAX_FOLDER - 4)),
    fewKeys,
  )
  .map(([top, few]) => few.map((key) => top + key));

describe('the rows of a tree', () => {
  it.each([
    ['a few keys', fewKeys, scaled(100, 300), 0.85],
    ['many keys', manyKeys, scaled(5, 20), 0.85],
    ['deep and long keys', keysAtLimits, scaled(15, 60), 0.995],
  ] as const)(
    'are those of a plain model, for %s that come and go',
    async (_, anyKeys, numRuns, openShare) => {
      const anyChance = fc.infiniteStream(fc.noBias(fc.nat(999)));
      await fc.assert(
        fc.asyncProperty(
          anyKeys,
          anyOptions,
          fc.boolean(),
          anyChance,
          async (all, options, allOpen, chance) => {
            const sometimes = (share: number) => Number(chance.next().value) < 1000 * share;
            const keys = new Set(all);
            const folders = foldersOf(rootOf(keys), options);
            const open = new Set(folders.filter(() => sometimes(openShare)));
            const others = folders.filter((path) => open.has(path) !== allOpen);
            const { live, tree, rows } = await treeOf(keys, options, allOpen, others);
            for (const flipped of [
              [],
              all.slice(-4),
              all.filter(() => sometimes(0.5)),
              all.slice(-2),
              all.filter(() => sometimes(0.01)),
            ]) {
              for (const key of flipped) {
                if (!keys.delete(key)) keys.add(key);
                live[keys.has(key) ? 'insert' : 'delete'](bytes(key));
              }
              expect(rows().map(line)).toEqual(model(rootOf(keys), options, (path) => open.has(path)));
            }
            for (const path of [...keys].filter(() => sometimes(3 / keys.size))) {
              const row = (await tree.reveal(bytes(path))) ?? -1;
              expect(tree.rows(row, row + 1).map((one) => text(one.path))).toEqual([path]);
            }
            await tree.dispose();
          },
        ),
        { numRuns },
      );
    },
  );

  const usual: Options = { delimiters: ['/'], joinChains: true, byNumber: true };
  const labels = (rows: readonly TreeRow[]) => rows.map(({ label }) => text(label));

  it('keep the keys of an open chain in view when a new key splits it', async () => {
    const { live, tree, rows } = await treeOf(['a/b/c/key'], usual, false);
    tree.toggle(bytes('a/b/c/'), true);
    expect(labels(rows())).toEqual(['a/b/c', 'key']);
    expect(await tree.reveal(bytes('a/b/'))).toBe(0);
    live.insert(bytes('a/new'));
    expect(labels(rows())).toEqual(['a', 'b/c', 'key', 'new']);
  });

  it('stay right while chunks grow, split, shrink and join', async () => {
    const keys = new Set(['z']);
    const { live, tree, rows } = await treeOf(keys, usual);
    const passing = Array.from({ length: 2400 }, (_, n) => `a/${(n * 7) % 30}/${n}`);
    const chunks = [];
    for (const edit of ['insert', 'delete'] as const) {
      for (const [at, key] of passing.entries()) {
        live[edit](bytes(key));
        if (!keys.delete(key)) keys.add(key);
        // The tree catches up after every few edits, and is compared now and then.
        if (at % 3 === 0) tree.rows(0, 1);
        if (at % 400 === 399) expect(rows().map(line)).toEqual(model(rootOf(keys), usual, () => true));
      }
      chunks.push(live.index.chunks.length);
    }
    expect(chunks).toEqual([4, 1]);
  });

  it('join 30 folders at most', async () => {
    const { rows } = await treeOf([`${'a/'.repeat(32)}key`], usual);
    expect(labels(rows())).toEqual([`${'a/'.repeat(29)}a`, 'a', 'a', 'key']);
  });

  it('end below the deepest folder', async () => {
    const { tree } = await treeOf([`${'/'.repeat(MAX_DEPTH)}a/b`], usual);
    expect(tree.rows(tree.length - 1, tree.length)).toMatchObject([{ kind: 'key', label: bytes('a/b') }]);
  });

  it('ignore a delimiter that contains another', async () => {
    const { rows } = await treeOf(['a|', 'a||b'], { ...usual, delimiters: ['||', '|'] });
    expect(labels(rows())).toEqual(['a', '', 'b']);
  });

  it('name the folder of a key that has a namesake in the next one', async () => {
    const { rows } = await treeOf(['s/-80/Shard', 's/80-/Shard', 's/80-/lock'], usual);
    const keys = rows().filter(({ kind }) => kind === 'key');
    expect(keys.map(({ within }) => within && text(within))).toEqual(['-80', '80-', undefined]);
  });
});
