interface Timed {
  readonly at: number;
}

/** How many of the items, which are in order, are not later than `at`. */
export function countUpTo(items: readonly Timed[], at: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((items[middle]?.at ?? Infinity) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Puts an item after all that are not later. Returns whether that is the end. */
export function insert<T extends Timed>(items: T[], item: T): boolean {
  const isLast = (items.at(-1)?.at ?? 0) <= item.at;
  if (isLast) items.push(item);
  else items.splice(countUpTo(items, item.at), 0, item);
  return isLast;
}

/** The items between two times that are more than `apart` from each other. Costs what it returns. */
export function spaced<T extends Timed>(items: readonly T[], from: number, to: number, apart: number): T[] {
  const found: T[] = [];
  const after = (at: number) => items[countUpTo(items, at)];
  for (let item = after(from); item && item.at <= to; item = after(item.at + apart)) found.push(item);
  return found;
}
