/** The latest answers of two endpoints, none of which was behind the answer before it. */
interface Agreement {
  /** The revision when the agreement began. */
  readonly from: bigint;
  /** The endpoints that have had a later revision after the other one reported it. */
  readonly followers: Set<string>;
}

/**
 * Decides when two endpoints with the same member ID are known to be one member. Equal answers prove nothing, because two idle
 * etcds with default flags give them too. The revision must move, and each endpoint must have what the other one reported.
 */
export class Twins {
  readonly #agreements = new Map<string, Agreement>();

  /** Notes that `endpoint` was asked after `other` had reported the revision `before`, and has answered with `revision`. */
  agreed(other: string, before: bigint, endpoint: string, revision: bigint): void {
    const pair = pairOf(other, endpoint);
    const agreement = this.#agreements.get(pair) ?? { from: revision, followers: new Set<string>() };
    if (before > agreement.from) agreement.followers.add(endpoint);
    this.#agreements.set(pair, agreement);
  }

  /** One of the two was behind what the other had reported. */
  disagreed(some: string, other: string): void {
    this.#agreements.delete(pairOf(some, other));
  }

  areOne(some: string, other: string): boolean {
    return this.#agreements.get(pairOf(some, other))?.followers.size === 2;
  }

  clear(): void {
    this.#agreements.clear();
  }
}

function pairOf(some: string, other: string): string {
  return [some, other].sort().join(' ');
}
