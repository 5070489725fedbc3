import { parse } from 'yaml';
import { checkYamlLevels } from '../format/yaml-levels';
import { checkDepth } from '../protobuf/wire';

/** What YAML and JSON can say. Integers are bigints, so that 64 bits stay exact. */
export type Tree = null | boolean | number | bigint | string | Tree[] | Mapping;
export type Mapping = Map<string, Tree>;

/** The entries of a mapping, sorted by key. */
export function sortedEntries(mapping: Mapping): [string, Tree][] {
  return [...mapping].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The tree for what a parser returned. Throws `TooLarge` when it nests too deep. */
export function treeOf(data: unknown, depth = 0): Tree {
  checkDepth(depth);
  if (typeof data === 'number') return Number.isSafeInteger(data) ? BigInt(data) : data;
  if (typeof data === 'string' || typeof data === 'boolean' || typeof data === 'bigint') return data;
  if (typeof data !== 'object' || data === null) return null;
  if (Array.isArray(data)) return data.map((each) => treeOf(each, depth + 1));
  return new Map(Object.entries(data).map(([key, each]) => [key, treeOf(each, depth + 1)]));
}

/** Parses JSON. Only a text with long integers takes the slow parser, which does not round them. */
export function fromJson(text: string): Tree {
  const quick = treeOf(JSON.parse(text));
  if (!/[:,[]\s*-?\d{16}/.test(text)) return quick;
  // The quick tree lacks what stands under the first of two equal names.
  checkYamlLevels(text);
  return treeOf(parse(text, { intAsBigInt: true, uniqueKeys: false }));
}

/** Compact JSON with sorted keys, so equal trees have equal texts. */
export function toJson(tree: Tree): string {
  if (Array.isArray(tree)) return `[${tree.map(toJson).join()}]`;
  if (!(tree instanceof Map)) return typeof tree === 'bigint' ? String(tree) : JSON.stringify(tree);
  const entries = sortedEntries(tree).map(([key, each]) => `${JSON.stringify(key)}:${toJson(each)}`);
  return `{${entries.join()}}`;
}
