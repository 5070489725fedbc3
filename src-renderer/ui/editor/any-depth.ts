import type { LRLanguage } from '@codemirror/language';
import { NodeType, type ParseWrapper, Tree } from '@lezer/common';

/**
 * Makes a language fall back to plain text when the nesting is too deep. The parser builds its tree by recursion, and a stack
 * overflow during an update would take the editor and its area down.
 */
export function forAnyDepth(language: LRLanguage): LRLanguage {
  return language.configure({ wrap: plainOnOverflow });
}

const plainOnOverflow: ParseWrapper = (parse, input) => ({
  advance() {
    try {
      return parse.advance();
    } catch (error) {
      if (error instanceof RangeError) return new Tree(NodeType.none, [], [], input.length);
      throw error;
    }
  },
  stopAt: (position) => parse.stopAt(position),
  get parsedPos() {
    return parse.parsedPos;
  },
  get stoppedAt() {
    return parse.stoppedAt;
  },
});
