import { basename } from 'node:path';
import type { FormatOptions } from '@shared/contract/key-formats';
import { DEFAULT_SEPARATOR, pagesOf, type Setting, textWithLineFeeds, wholeText } from './config-file';
import type { FileInput, Reader } from './format';

/** A document of YAML or JSON. An alias shares the node of its anchor. */
export type Tree = { readonly line: number } & (
  | { readonly kind: 'null' }
  /** A `literal` is a number, true or false, as JSON spells them. */
  | { readonly kind: 'string' | 'literal'; readonly text: string }
  /** The names in a list are its indexes. */
  | { readonly kind: 'map' | 'list'; readonly members: readonly Member[] }
);
export type Member = readonly [name: string, value: Tree];

/** The parsers recurse, so a deeper document is refused. */
export const MAX_NESTING = 100;

/**
 * A name is repeated in every key below it, and an alias repeats a whole subtree, so a short file can describe gigabytes.
 * This limits the characters of all keys and values, with `NODE_COST` more for each node.
 */
const MAX_EXPANDED = 128 * 2 ** 20;
const NODE_COST = 64;

/** A reader that gives one key for each leaf. `parse` returns null for a file with only comments. */
export function treeReader(
  parse: (text: string, input: FileInput) => Promise<Tree | null> | Tree | null,
): Reader {
  return async function* (input, options) {
    if (options.depth === 0) {
      yield* pagesOf(input, [{ name: basename(input.name), value: await wholeText(input), line: 1 }]);
      return;
    }
    const root = await parse(await textWithLineFeeds(input), input);
    if (root && root.kind !== 'null') yield* pagesOf(input, leavesOf(root, input, options));
  };
}

function leavesOf(root: Tree, input: FileInput, options: FormatOptions): Iterable<Setting> {
  const { separator = DEFAULT_SEPARATOR, depth: lastLevel = Infinity, lists, empty } = options;
  let expanded = 0;

  function count(node: Tree, name: string, depth: number): void {
    expanded += NODE_COST + name.length + ('text' in node ? node.text.length : 0);
    if (expanded > MAX_EXPANDED) throw input.damaged(node.line, 'tooMany');
    if (depth > MAX_NESTING) throw input.damaged(node.line, 'tooDeep');
  }

  function jsonOf(node: Tree, depth: number): string {
    if (node.kind === 'null') return 'null';
    if ('text' in node) return node.kind === 'literal' ? node.text : JSON.stringify(node.text);
    const members = node.members.map(([name, value]) => {
      count(value, name, depth + 1);
      return (node.kind === 'map' ? `${JSON.stringify(name)}:` : '') + jsonOf(value, depth + 1);
    });
    return node.kind === 'map' ? `{${members.join(',')}}` : `[${members.join(',')}]`;
  }

  function* leaves(members: readonly Member[], folder: string, depth: number): Iterable<Setting> {
    for (const [last, node] of members) {
      const [name, line] = [folder + last, node.line];
      count(node, name, depth);
      const staysJson = depth >= lastLevel || (node.kind === 'list' && lists === 'json');
      if ('text' in node) yield { name, value: node.text, line };
      else if ('members' in node && staysJson) yield { name, value: jsonOf(node, depth), line };
      else if ('members' in node && node.members.length > 0)
        yield* leaves(node.members, name + separator, depth + 1);
      else if (empty === 'value') yield { name, value: '', line };
      else input.skip();
    }
  }

  if (!('members' in root)) throw input.damaged(root.line, 'shape');
  return leaves(root.members, '', 1);
}
