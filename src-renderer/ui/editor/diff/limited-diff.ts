import { Change, diff } from '@codemirror/merge';

/** After this time, each part that is left counts as one change. Milliseconds. */
const MAX_MS = 250;

/**
 * The library compares parts of up to this many characters. It ignores its timeout in texts that repeat themselves, and its
 * time grows with the square of their length: 140 kB of `1,1,1,…` took 6 s.
 */
const SHORT = 8192;

/** Longer parts are split at a sample that occurs in both. These are the samples' lengths. */
const SAMPLE_LENGTHS = [64, 12, 240];
/** Where they are taken. Even steps would all hit the same spot of regular records. */
const SAMPLE_PLACES = [0.236, 0.382, 0.487, 0.618, 0.707];
/** A sample that is not unique must match this many characters on each side of the split. */
const AROUND = 120;

/** What has changed between two texts. Large texts with little in common get a rough diff. */
export function limitedDiff(before: string, after: string): readonly Change[] {
  const until = performance.now() + MAX_MS;
  const changesIn = (whole: Change): readonly Change[] => {
    const part = trimmed(before, after, whole);
    const { fromA, toA, fromB, toB } = part;
    const [a, b] = [before.slice(fromA, toA), after.slice(fromB, toB)];
    const timeout = until - performance.now();
    if (a === b) return [];
    if (timeout <= 0) return [part];
    if (a.length <= SHORT && b.length <= SHORT)
      return diff(a, b, { scanLimit: 500, timeout }).map(
        (each) => new Change(fromA + each.fromA, fromA + each.toA, fromB + each.fromB, fromB + each.toB),
      );
    const split = uniqueSplit(a, b) ?? nearestSplit(a, b);
    if (!split) return [part];
    const [atA, atB] = [fromA + split.inA, fromB + split.inB];
    return [new Change(fromA, atA, fromB, atB), new Change(atA, toA, atB, toB)].flatMap(changesIn);
  };
  return changesIn(new Change(0, before.length, 0, after.length));
}

/** The part from its first difference to its last. */
function trimmed(a: string, b: string, { fromA, toA, fromB, toB }: Change): Change {
  const shorter = Math.min(toA - fromA, toB - fromB);
  let [head, tail] = [0, 0];
  while (head < shorter && a.charCodeAt(fromA + head) === b.charCodeAt(fromB + head)) head++;
  if (head > 0 && isInsideLetter(a, fromA + head)) head--;
  while (tail < shorter - head && a.charCodeAt(toA - tail - 1) === b.charCodeAt(toB - tail - 1)) tail++;
  if (tail > 0 && isInsideLetter(a, toA - tail)) tail--;
  return new Change(fromA + head, toA - tail, fromB + head, toB - tail);
}

/** A place where both texts are the same. */
interface Split {
  readonly inA: number;
  readonly inB: number;
}

/** null when no sample occurs exactly once in each text. */
function uniqueSplit(a: string, b: string): Split | null {
  const shorter = a.length < b.length ? a : b;
  for (const length of SAMPLE_LENGTHS.filter((each) => each <= shorter.length)) {
    const found = SAMPLE_PLACES.flatMap((place) => {
      const sample = shorter.slice((shorter.length - length) * place).slice(0, length);
      const middle = length / 2 + Number(isInsideLetter(sample, length / 2));
      const [inA, inB] = [onlyIndexOf(a, sample), onlyIndexOf(b, sample)];
      return inA < 0 || inB < 0 ? [] : { inA: inA + middle, inB: inB + middle };
    });
    // The median skips a sample from a few lines that have moved.
    const split = found.sort((x, y) => x.inA - x.inB - (y.inA - y.inB))[found.length >> 1];
    if (split) return split;
  }
  return null;
}

/** Looks for the middle of `a` near the middle of `b`, which suits repetitive texts. null when it is not there. */
function nearestSplit(a: string, b: string): Split | null {
  const inA = (a.length >> 1) + Number(isInsideLetter(a, a.length >> 1));
  const sample = a.slice(inA - AROUND, inA + AROUND);
  const middle = b.length >> 1;
  if (inA <= AROUND) return null;
  for (let away = 0; away < Math.min(SHORT, middle - AROUND); away++)
    for (const inB of [middle - away, middle + away])
      if (b.startsWith(sample, inB - AROUND)) return { inA, inB };
  return null;
}

/** -1 unless the sample occurs exactly once. */
function onlyIndexOf(text: string, sample: string): number {
  const at = text.indexOf(sample);
  return at >= 0 && text.includes(sample, at + 1) ? -1 : at;
}

/** Whether the position is between the halves of a surrogate pair. */
export function isInsideLetter(text: string, at: number): boolean {
  return (text.codePointAt(at - 1) ?? 0) > 0xffff;
}
