import type { LRLanguage } from '@codemirror/language';
import { NodeType, type ParseWrapper, Tree } from '@lezer/common';

/** Beyond 2,500 levels, the parser builds broken nodes. The next edit then throws, and the editor drops what was typed. */
const MAX_DEPTH = 2000;

/**
 * Makes a language fall back to plain text when the nesting is too deep. The parser builds its tree by recursion, and a stack
 * overflow during an update would take the editor and its area down.
 */
export function forAnyDepth(language: LRLanguage): LRLanguage {
  return language.configure({ wrap: plainIfTooDeep });
}

const plainIfTooDeep: ParseWrapper = (parse, input) => ({
  advance() {
    try {
      const tree = parse.advance();
      if (!tree || !isTooDeep(tree)) return tree;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
    return new Tree(NodeType.none, [], [], input.length);
  },
  stopAt: (position) => parse.stopAt(position),
  get parsedPos() {
    return parse.parsedPos;
  },
  get stoppedAt() {
    return parse.stoppedAt;
  },
});

/** Small subtrees are packed into buffers, so this visits few nodes. */
function isTooDeep(tree: Tree): boolean {
  let level = [tree];
  for (let depth = 0; depth < MAX_DEPTH && level.length > 0; depth++)
    level = level.flatMap(({ children }) => children.filter((child) => child instanceof Tree));
  return level.length > 0;
}
