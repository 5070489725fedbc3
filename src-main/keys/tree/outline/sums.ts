/** The sum before each item, and at the end the sum of all. */
export function sums<T>(items: readonly T[], of: (item: T) => number): number[] {
  const before = [0];
  let sum = 0;
  for (const item of items) before.push((sum += of(item)));
  return before;
}

/** How many positions of `[0, length)` pass a test that only the first ones pass: a binary search. */
export function countWhile(length: number, passes: (at: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
