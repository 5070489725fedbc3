import { limitedDiff } from './diff/limited-diff';

/** A part of a merge: lines that are settled, or what both sides made of the same lines. */
export type MergePart =
  | { readonly lines: readonly string[] }
  | { readonly mine: readonly string[]; readonly theirs: readonly string[] };

/** Characters below the surrogates, which the diff would keep in pairs. */
const LETTERS = 0xd800;

/**
 * A three-way merge by lines (diff3). Changes that touch each other conflict, as in Git, unless each line
 * sets a field of its own. Texts with little in common get large conflicts instead of a long wait.
 */
export function merge(base: string, mine: string, theirs: string): readonly MergePart[] {
  return mergeLines(base.split('\n'), mine.split('\n'), theirs.split('\n'));
}

/** The same for texts that are split already. */
export function mergeLines(
  base: readonly string[],
  mine: readonly string[],
  theirs: readonly string[],
): readonly MergePart[] {
  const [inMine, inTheirs] = [keptLines(base, mine), keptLines(base, theirs)];
  const parts: MergePart[] = [];
  let [from, myFrom, theirFrom] = [0, 0, 0];
  let unchanged = 0;
  for (const [to, myTo] of inMine.entries()) {
    const theirTo = inTheirs[to] ?? -1;
    if (myTo < 0 || theirTo < 0) continue;
    if (to > from || myTo > myFrom || theirTo > theirFrom) {
      parts.push({ lines: base.slice(unchanged, from) });
      for (const part of settleRun(
        base.slice(from, to),
        mine.slice(myFrom, myTo),
        theirs.slice(theirFrom, theirTo),
      ))
        parts.push(part);
      unchanged = to;
    }
    [from, myFrom, theirFrom] = [to + 1, myTo + 1, theirTo + 1];
  }
  return [...parts, { lines: base.slice(unchanged) }];
}

/** The field that a line of YAML, TOML or properties sets, with its indentation. */
const fieldOf = (line: string) => /^(\s*["']?[\w./-]+["']?)\s*(?:=|:(?!\/\/))/.exec(line)?.[1];

/** Whether two runs of lines set a field of the same name. */
export function setSameField(some: readonly string[], other: readonly string[]): boolean {
  const fields = new Set(some.map(fieldOf));
  fields.delete(undefined);
  return other.some((line) => fields.has(fieldOf(line)));
}

/** Settles the lines one by one if each of them still sets the field that it did. */
function settleRun(base: readonly string[], mine: readonly string[], theirs: readonly string[]): MergePart[] {
  const fields = base.map(fieldOf);
  const hasSameFields = (side: readonly string[]) =>
    side.length === base.length && side.every((line, at) => fields[at] && fieldOf(line) === fields[at]);
  if (!hasSameFields(mine) || !hasSameFields(theirs)) return [settle(base, mine, theirs)];
  return base.map((line, at) => settle([line], mine.slice(at, at + 1), theirs.slice(at, at + 1)));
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
