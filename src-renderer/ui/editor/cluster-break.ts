import { findClusterBreak as findAtAnyDistance } from '@marijn/find-cluster-break';

/** The longest emoji has 15 UTF-16 code units. A multiple of four, so that a row of flags stays in pairs. */
const REACH = 24;

/**
 * Where the character after or before `at` ends. The build gives CodeMirror this in place of the original, which reads a whole run
 * of accents, joiners or flags again at each step: a double-click on 20,000 accents takes seconds. Here, such a run is cut into parts.
 */
export function findClusterBreak(text: string, at: number, forward = true, includeExtending = true): number {
  const [from, to] = forward ? [at, at + REACH] : [Math.max(0, at - REACH), at];
  const start = splitsPair(text, from) ? from - 1 : from;
  const near = text.slice(start, splitsPair(text, to) ? to + 1 : to);
  return start + findAtAnyDistance(near, at - start, forward, includeExtending);
}

function splitsPair(text: string, at: number): boolean {
  return (text.codePointAt(at - 1) ?? 0) > 0xffff;
}
