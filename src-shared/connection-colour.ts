/** How many of the connections' colours are for those that nobody gave a colour. */
const COLOURS = 8;

/**
 * A fixed colour per connection, as its number in `connectionColours`, derived from its id (FNV-1a), so nobody has to
 * choose or save it.
 */
export function colourNumber(id: string): number {
  let hash = 0x811c9dc5;
  for (const char of id) hash = Math.imul(hash ^ (char.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0) % COLOURS;
}

/**
 * The colours that a new local cluster may get: those of the fewest `saved` connections, so that it is not taken for production, and
 * among these those of the fewest `local` clusters. All are numbers in `connectionColours`.
 */
export function freeColours(saved: readonly number[], local: readonly number[]): readonly number[] {
  const rarest = (colours: readonly number[], used: readonly number[]) => {
    const uses = colours.map((colour) => used.filter((each) => each === colour).length);
    return colours.filter((_, index) => uses[index] === Math.min(...uses));
  };
  return rarest(rarest([...Array(COLOURS).keys()], saved), local);
}
