import { limitedDiff } from './diff/limited-diff';
import { type FieldLines, fieldOf, fieldsIn } from './text-fields';

type Lines = readonly string[];

/** A part of a merge: lines that are settled, or what both sides made of the same lines. */
export type MergePart = { readonly lines: Lines } | { readonly mine: Lines; readonly theirs: Lines };

/** Characters below the surrogates, which the diff would keep in pairs. */
const LETTERS = 0xd800;

/**
 * A three-way merge by lines (diff3). Changes that touch each other conflict, as in Git, unless each line
 * sets a field of its own. So does a field that both sides add, wherever they put it. Texts with little in common get large
 * conflicts instead of a long wait.
 */
export function merge(base: string, mine: string, theirs: string): readonly MergePart[] {
  const [old, myLines, theirLines] = [base.split('\n'), mine.split('\n'), theirs.split('\n')];
  // During the merge, one mark in their text stands for both versions of such a field.
  const added = new Map<string, Versions>();
  const myRest: (string | null)[] = [...myLines];
  const theirRest: (string | null)[] = [...theirLines];
  for (const [my, their] of addedByBoth(old, myLines, theirLines)) {
    const mark = `\uffff${added.size}`;
    added.set(mark, { mine: myLines.slice(my.from, my.to), theirs: theirLines.slice(their.from, their.to) });
    myRest.fill(null, my.from, my.to);
    theirRest.fill(null, their.from, their.to)[their.from] = mark;
  }
  const left = (lines: readonly (string | null)[]) => lines.filter((line) => line !== null);
  return mergeLines(old, left(myRest), left(theirRest)).flatMap((part) => withoutMarks(part, added));
}

type Versions = Extract<MergePart, { mine: unknown }>;

/** The outermost fields that both sides have added, as their lines in each side. */
function addedByBoth(base: Lines, mine: Lines, theirs: Lines) {
  const [old, theirFields] = [fieldsIn(base), fieldsIn(theirs)];
  const pairs: (readonly [FieldLines, FieldLines])[] = [];
  for (const [path, my] of fieldsIn(mine)) {
    const their = theirFields.get(path);
    if (my && their && !old.has(path) && my.from >= (pairs.at(-1)?.[0].to ?? 0)) pairs.push([my, their]);
  }
  return pairs;
}

function withoutMarks(part: MergePart, added: ReadonlyMap<string, Versions>): MergePart[] {
  if ('mine' in part) {
    const mine = [...part.mine, ...part.theirs.flatMap((line) => added.get(line)?.mine ?? [])];
    return [{ mine, theirs: part.theirs.flatMap((line) => added.get(line)?.theirs ?? line) }];
  }
  if (!part.lines.some((line) => added.has(line))) return [part];
  return part.lines.map((line) => {
    const versions = added.get(line);
    return versions ? settle([], versions.mine, versions.theirs) : { lines: [line] };
  });
}

/** A three-way merge of texts that are split already, without the rule for added fields. */
export function mergeLines(base: Lines, mine: Lines, theirs: Lines): readonly MergePart[] {
  const parts: MergePart[] = [];
  let unchanged: string[] = [];
  for (const { before, lines } of aligned(base, mine, theirs, keptLines)) {
    if (before.some((run) => run.length > 0)) {
      parts.push({ lines: unchanged });
      for (const part of settleRun(...before)) parts.push(part);
      unchanged = [];
    }
    unchanged.push(...lines[0]);
  }
  return [...parts, { lines: unchanged }];
}

/** Settles by themselves the lines that set the same field in all three runs. */
function settleRun(base: Lines, mine: Lines, theirs: Lines): MergePart[] {
  if (isSame(base, mine) || isSame(base, theirs)) return [settle(base, mine, theirs)];
  return [...aligned(base, mine, theirs, keptFields)]
    .flatMap(({ before, lines }) => [settle(...before), settle(...lines)])
    .filter((part) => !('lines' in part) || part.lines.length > 0);
}

/** Each line that all three texts keep, with the runs of other lines before it. At the end of the texts, `lines` are empty. */
function* aligned(base: Lines, mine: Lines, theirs: Lines, kept: typeof keptLines) {
  const [inMine, inTheirs] = [kept(base, mine), kept(base, theirs)];
  let [from, myFrom, theirFrom] = [0, 0, 0];
  for (const [to, myTo] of inMine.entries()) {
    const theirTo = inTheirs[to] ?? -1;
    if (myTo < 0 || theirTo < 0) continue;
    yield {
      before: [base.slice(from, to), mine.slice(myFrom, myTo), theirs.slice(theirFrom, theirTo)] as const,
      lines: [
        base.slice(to, to + 1),
        mine.slice(myTo, myTo + 1),
        theirs.slice(theirTo, theirTo + 1),
      ] as const,
    };
    [from, myFrom, theirFrom] = [to + 1, myTo + 1, theirTo + 1];
  }
}

/** As `keptLines`, where a line is kept if it sets the same field. A field that is set twice could be either, so it is not kept. */
function keptFields(base: Lines, side: Lines): Int32Array {
  const namesOf = (lines: Lines, other: string) => {
    const fields = lines.map(fieldOf);
    const counts = new Map<string | undefined, number>();
    for (const field of fields) counts.set(field, (counts.get(field) ?? 0) + 1);
    return fields.map((field) => (field !== undefined && counts.get(field) === 1 ? field : other));
  };
  return keptLines(namesOf(base, '\nbase'), namesOf(side, '\nside'));
}

function settle(base: Lines, mine: Lines, theirs: Lines): MergePart {
  if (isSame(base, mine)) return { lines: theirs };
  return isSame(base, theirs) || isSame(mine, theirs) ? { lines: mine } : { mine, theirs };
}

const isSame = (some: Lines, other: Lines) =>
  some.length === other.length && some.every((line, at) => line === other[at]);

/** Where each line of `base` is in `side`; -1 for a changed one. The end of the text counts as a line. */
function keptLines(base: Lines, side: Lines): Int32Array {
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
