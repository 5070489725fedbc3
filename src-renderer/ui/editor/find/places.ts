import type { Matches } from './matching';

/** A part of a text: `[from, to)`. */
export interface Place {
  readonly from: number;
  readonly to: number;
}

/** How many of these ascending positions lie before `position`. */
function countBefore(positions: Int32Array, position: number): number {
  let [low, high] = [0, positions.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((positions[middle] ?? 0) < position) low = middle + 1;
    else high = middle;
  }
  return low;
}

function placeAt({ starts, ends }: Matches, index: number): Place | null {
  const [from, to] = [starts.at(index % starts.length), ends.at(index % ends.length)];
  return from === undefined || to === undefined ? null : { from, to };
}

/** Whether exactly this part is a match. */
export function isMatch({ starts, ends }: Matches, { from, to }: Place): boolean {
  const index = countBefore(starts, from);
  return starts[index] === from && ends[index] === to;
}

/** The match after the selection; after the last one, the first. */
export function nextMatch(matches: Matches, { from, to }: Place): Place | null {
  const isOnEmpty = from === to && isMatch(matches, { from, to });
  return placeAt(matches, countBefore(matches.starts, to) + Number(isOnEmpty));
}

/** The match before the selection; before the first one, the last. */
export function previousMatch(matches: Matches, { from }: Place): Place | null {
  return placeAt(matches, countBefore(matches.starts, from) - 1);
}

/** The matches that reach into a part of the text, `most` at most. */
export function matchesIn(matches: Matches, { from, to }: Place, most: number): Place[] {
  const first = countBefore(matches.ends, from + 1);
  const length = Math.min(countBefore(matches.starts, to) - first, most);
  return Array.from({ length }, (_, at) => placeAt(matches, first + at) ?? []).flat();
}
