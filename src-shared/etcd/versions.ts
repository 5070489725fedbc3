/** A minor version of etcd: its data format changes with it. */
export interface Minor {
  readonly major: number;
  readonly minor: number;
}

/** The patch of each minor version from which an update to the next one is safe, by the next one. */
const MIN_VERSION_BEFORE: Readonly<Record<string, string>> = { '3.6': '3.5.26', '3.7': '3.6.11' };

/** `3.6.14`, `3.7.0-rc.0` or a distribution's `3.5.16+dfsg1`. A program that prints a longer version is not etcd. */
const WHOLE = /^\d{1,4}\.\d{1,4}\.\d{1,4}(?!\d)[\w.+~-]{0,60}$/;
const MINOR = /^(\d{1,4})\.(\d{1,4})(?!\d)/;

/** Whether the text is a whole version, such as `3.6.14`, and one that can be: of at most 80 characters. */
export function isVersion(text: string): boolean {
  return WHOLE.test(text);
}

/** As `isVersion`, or a minor version alone, such as `3.5`. */
export function isVersionOrMinor(text: string): boolean {
  return isVersion(text) || MINOR.exec(text)?.[0] === text;
}

/** Reads `3.6.14`, `3.5.12+ds1` or `3.5`; null when the text is not a version. */
export function minorOf(version: string): Minor | null {
  const [, major, minor] = MINOR.exec(version) ?? [];
  return major === undefined ? null : { major: Number(major), minor: Number(minor) };
}

/** Negative when `a` is the older minor version, 0 when both are the same, or one is not a version. */
export function compareMinors(a: string, b: string): number {
  const [left, right] = [minorOf(a), minorOf(b)];
  if (!left || !right) return 0;
  return left.major - right.major || left.minor - right.minor;
}

/** `3.6` for `3.6.14`. */
export function minorName(version: string): string {
  return MINOR.exec(version)?.[0] ?? version;
}

/** etcd 3.6 and later can take their data back by one minor version. */
export function canStepBack(written: string, version: string): boolean {
  const [to, from] = [minorOf(version), minorOf(written)];
  if (!to || !from || compareMinors(written, '3.6') < 0) return false;
  return to.major === from.major && to.minor === from.minor - 1;
}

/** How data of one version gets to another. */
export type Update =
  /** `version` may have the data. */
  | { readonly kind: 'free' }
  /** etcd supports it, but advises to run these versions first, each or a later patch of it. */
  | { readonly kind: 'advised'; readonly first: readonly string[] }
  /** etcd moves up one minor version at a time: these come first, each or a later patch of it. */
  | { readonly kind: 'stepwise'; readonly first: readonly string[] }
  /** `version` is older than the data, which it may read wrongly and ruin. */
  | { readonly kind: 'older' };

/**
 * What etcd allows for data that `written` wrote: a whole version, or a minor one such as `3.5` when only that is
 * known; null for no data. A text that is not a version counts as free: let etcd decide.
 */
export function updateOf(written: string | null, version: string): Update {
  const [from, to] = [minorOf(written ?? ''), minorOf(version)];
  if (written === null || !from || !to) return { kind: 'free' };
  if (compareMinors(version, written) < 0) return { kind: 'older' };
  if (from.major !== to.major || from.minor === to.minor) return { kind: 'free' };
  const first: string[] = [];
  for (let minor = from.minor; minor < to.minor; minor++) {
    const name = `${from.major}.${minor}`;
    const min = MIN_VERSION_BEFORE[`${from.major}.${minor + 1}`];
    if (minor > from.minor) first.push(min ?? name);
    else if (min !== undefined && patchOf(written) < patchOf(min)) first.push(min);
  }
  if (to.minor - from.minor > 1) return { kind: 'stepwise', first };
  return first.length > 0 ? { kind: 'advised', first } : { kind: 'free' };
}

/** Infinite when the version has no patch: then nothing speaks against it. */
function patchOf(version: string): number {
  return Number(/^\d+\.\d+\.(\d+)/.exec(version)?.[1] ?? Number.POSITIVE_INFINITY);
}

/**
 * Whether `version` must take a Raft snapshot of data that `written` wrote. etcd up to 3.5 leaves v2 requests in its log. 3.6 reads
 * them and 3.7.5 skips them, but 3.7.3 panics at them unless a snapshot comes after them.
 */
export function needsSnapshot(written: string | null, version: string): boolean {
  return written !== null && compareMinors(version, '3.6') === 0 && compareMinors(written, version) < 0;
}

/** Whether etcd `version` may panic at those requests. */
export function panicsAtOldLog(version: string): boolean {
  return compareMinors(version, '3.7') === 0 && patchOf(version) < 5;
}
