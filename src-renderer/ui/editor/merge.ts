import { limitedDiff } from './diff/limited-diff';

/** A part of a merge: lines that are settled, or what both sides made of the same lines. */
export type MergePart =
  | { readonly lines: readonly string[] }
  | { readonly mine: readonly string[]; readonly theirs: readonly string[] };

/** Characters below the surrogates, which the diff would keep in pairs. */
const LETTERS = 0xd800;

/**
 * A three-way merge by lines (diff3). Changes that touch each other conflict, as in Git. Texts with little in common get
 * large conflicts instead of a long wait.
 */
export function merge(baseText: string, myText: string, theirText: string): readonly MergePart[] {
  const [base, mine, theirs] = [baseText.split('\n'), myText.split('\n'), theirText.split('\n')];
  const [inMine, inTheirs] = [keptLines(base, mine), keptLines(base, theirs)];
  const parts: MergePart[] = [];
  let [from, myFrom, theirFrom] = [0, 0, 0];
  let unchanged = 0;
  for (const [to, myTo] of inMine.entries()) {
    const theirTo = inTheirs[to] ?? -1;
    if (myTo < 0 || theirTo < 0) continue;
    if (to > from || myTo > myFrom || theirTo > theirFrom) {
      parts.push({ lines: base.slice(unchanged, from) });
      parts.push(settle(base.slice(from, to), mine.slice(myFrom, myTo), theirs.slice(theirFrom, theirTo)));
      unchanged = to;
    }
    [from, myFrom, theirFrom] = [to + 1, myTo + 1, theirTo + 1];
  }
  return [...parts, { lines: base.slice(unchanged) }];
}

function settle(base: readonly string[], mine: readonly string[], theirs: readonly string[]): MergePart {
  if (isSame(base, mine)) return { lines: theirs };
  return isSame(base, theirs) || isSame(mine, theirs) ? { lines: mine } : { mine, theirs };
}

const isSame = (some: readonly string[], other: readonly string[]) =>
  some.length === other.length && some.every((line, at) => line === other[at]);

/** Where each line of `base` is in `side`; -1 for a changed one. The end of the text counts as a line. */
function keptLines(base: readonly string[], side: readonly string[]): Int32Array {
  const letters = new Map<string, string>();
  const letterOf = (line: string) => {
    if (!letters.has(line)) letters.set(line, String.fromCharCode(letters.size % LETTERS));
    return letters.get(line);
  };
  const changes = limitedDiff(base.map(letterOf).join(''), side.map(letterOf).join(''));
  const kept = new Int32Array(base.length + 1).fill(-1);
  let [at, sideAt] = [0, 0];
  for (const { fromA, toA, toB } of [...changes, { fromA: base.length, toA: 0, toB: 0 }]) {
    // In a long text, two lines may share a letter.
    for (; at < fromA; at++, sideAt++) if (base[at] === side[sideAt]) kept[at] = sideAt;
    [at, sideAt] = [toA, toB];
  }
  kept[base.length] = side.length;
  return kept;
}
