import type { Branch } from './branch';

/** Names are sorted anew after each change, which takes about 2 ms for this many. */
export const MAX_SORTED = 500;

/** Children that follow each other in etcd's order, as their keys `[from, to)`. */
interface Stretch {
  from: number;
  to: number;
}

const STARTS_WITH_DIGIT = /^\d/;
const NUMBER = /0*(\d+)/g;

/**
 * The children of a small folder, with numbers in names ordered by value: `node-10` comes after `node-2`. Null when that is
 * etcd's order. Names that begin with a digit move only if `hasIndices`, as `numberOrder` decides.
 */
export function nameOrder(branch: Branch, hasIndices: boolean): Stretch[] | null {
  if (branch.length < 2 || branch.length > MAX_SORTED) return null;
  const children: (Stretch & { readonly text: string })[] = [];
  let from = branch.first;
  for (let position = 1; position <= branch.length; position++) {
    const [name, to] = [branch.segmentOf(from), branch.childAt(position)];
    const text = hasIndices || !STARTS_WITH_DIGIT.test(name) ? name.replace(NUMBER, sortable) : name;
    children.push({ from, to, text });
    from = to;
  }
  children.sort((a, b) => Number(a.text > b.text) - Number(a.text < b.text));
  const stretches: Stretch[] = [];
  for (const child of children) {
    const last = stretches.at(-1);
    if (last?.to === child.from) last.to = child.to;
    else stretches.push(child);
  }
  return stretches.length > 1 ? stretches : null;
}

/** A number that still sorts as a digit among other characters, and by its length first among numbers. */
function sortable(_: string, digits: string): string {
  return `0${String.fromCharCode(digits.length)}${digits}`;
}
