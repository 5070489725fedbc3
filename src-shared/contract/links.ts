import * as v from 'valibot';

const ms = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(60_000));

const phase = v.pipe(v.number(), v.integer(), v.minValue(100), v.maxValue(60_000));
/** Up for a while, then cut for a while, again and again. */
const flap = { upMs: phase, downMs: phase };

/** What happens to the messages from one node to another. */
export const linkTrouble = v.variant('kind', [
  /** None arrives. */
  v.object({ kind: v.literal('cut') }),
  v.object({ kind: v.literal('flap'), ...flap }),
  v.object({
    kind: v.literal('slow'),
    delayMs: ms,
    /** The most random delay that is added to each message. */
    jitterMs: ms,
    /** null for no limit. */
    bytesPerSecond: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(100), v.maxValue(1e9))),
  }),
]);
export type LinkTrouble = v.InferOutput<typeof linkTrouble>;

/** One disturbance of the links of a cluster, as somebody asked for it. Nodes go by their names. */
export const linkFault = v.variant('kind', [
  /** It reaches no other node, and none reaches it; with `flap` only while its links are down. */
  v.object({ kind: v.literal('cut-off'), node: v.string(), flap: v.optional(v.object(flap)) }),
  /** Nodes reach those of their own group only. Every node is in one. */
  v.object({
    kind: v.literal('split'),
    groups: v.pipe(v.array(v.pipe(v.array(v.string()), v.minLength(1))), v.minLength(2)),
  }),
  /** One direction between two nodes, or both. */
  v.object({
    kind: v.literal('link'),
    from: v.string(),
    to: v.string(),
    bothWays: v.boolean(),
    trouble: linkTrouble,
  }),
]);
export type LinkFault = v.InferOutput<typeof linkFault>;

/** A fault that lasts; `at` is ISO 8601. */
export const lastingFault = v.object({ id: v.string(), at: v.string(), fault: linkFault });
export type LastingFault = v.InferOutput<typeof lastingFault>;

const CUT: LinkTrouble = { kind: 'cut' };

/** What a fault does to the messages from one node to another; null for nothing. */
export function troubleOf(fault: LinkFault, from: string, to: string): LinkTrouble | null {
  if (from === to) return null;
  switch (fault.kind) {
    case 'cut-off':
      if (fault.node !== from && fault.node !== to) return null;
      return fault.flap ? { kind: 'flap', ...fault.flap } : CUT;
    case 'split': {
      const groupOf = (name: string) => fault.groups.findIndex((group) => group.includes(name));
      return groupOf(from) === groupOf(to) ? null : CUT;
    }
    case 'link': {
      const isBack = fault.bothWays && fault.from === to && fault.to === from;
      return isBack || (fault.from === from && fault.to === to) ? fault.trouble : null;
    }
  }
}

/** The worst that faults do to the way from one node to another: a cut, else a link that flaps, else a slow one, else null. */
export function worstTrouble(faults: readonly LinkFault[], from: string, to: string): LinkTrouble | null {
  const troubles = faults.flatMap((fault) => troubleOf(fault, from, to) ?? []);
  const ofKind = (wanted: LinkTrouble['kind']) => troubles.find(({ kind }) => kind === wanted);
  return ofKind('cut') ?? ofKind('flap') ?? troubles[0] ?? null;
}

/** For each node, the nodes that it reaches in both directions, itself included. These can follow it. */
export function reachedBy(
  faults: readonly LinkFault[],
  names: readonly string[],
): ReadonlyMap<string, readonly string[]> {
  const isCut = (from: string, to: string) => worstTrouble(faults, from, to)?.kind === 'cut';
  const isWhole = (one: string, other: string) => !isCut(one, other) && !isCut(other, one);
  return new Map(
    names.map((name) => [name, names.filter((other) => other === name || isWhole(name, other))] as const),
  );
}

/** How long a kilobyte may take from one node to another. Milliseconds; Infinity where it may not arrive. */
function worstMs(faults: readonly LinkFault[], from: string, to: string): number {
  const msOf = (trouble: LinkTrouble) =>
    trouble.kind === 'slow'
      ? trouble.delayMs + trouble.jitterMs + 1e6 / (trouble.bytesPerSecond ?? Infinity)
      : Infinity;
  return Math.max(0, ...faults.flatMap((fault) => troubleOf(fault, from, to) ?? []).map(msOf));
}

/**
 * How many nodes can follow one leader, because they reach it in both directions; and how many all reach each other, so
 * that any of them can lead. Raft does not relay messages through third nodes. A link that flaps lets a node follow,
 * but nobody can count on it. The same holds for a link so slow that a vote may not be back within `electionMs`.
 */
export function reachOf(
  faults: readonly LinkFault[],
  names: readonly string[],
  electionMs = Infinity,
): { readonly following: number; readonly all: number } {
  const isSure = (one: string, other: string) =>
    worstMs(faults, one, other) + worstMs(faults, other, one) < electionMs;
  const mostly = [...reachedBy(faults, names).values()];
  let all = 0;
  /** Looks for more nodes, of those that are `left`, that reach all of the `size` that were chosen. */
  const grow = (size: number, left: readonly string[]): void => {
    all = Math.max(all, size);
    for (const [at, name] of left.entries())
      if (size + left.length - at > all)
        grow(
          size + 1,
          left.slice(at + 1).filter((other) => isSure(name, other)),
        );
  };
  grow(0, names);
  return { following: Math.max(0, ...mostly.map((others) => others.length)), all };
}

/**
 * The nodes in groups that can agree with each other, the largest first: two nodes are in one group when messages pass both
 * ways, at least now and then, and over others if need be.
 */
export function groupsOf(
  faults: readonly LinkFault[],
  names: readonly string[],
): readonly (readonly string[])[] {
  const isCut = (from: string, to: string) => worstTrouble(faults, from, to)?.kind === 'cut';
  const left = new Set(names);
  const groups: string[][] = [];
  for (const name of names) {
    if (!left.delete(name)) continue;
    const group = [name];
    for (const member of group)
      for (const other of left)
        if (!isCut(member, other) && !isCut(other, member)) {
          left.delete(other);
          group.push(other);
        }
    groups.push(group);
  }
  return groups.sort((a, b) => b.length - a.length);
}

/**
 * The nodes through which no write can succeed: a cut, even in one direction, keeps them from the leader. While no leader
 * reaches a majority of the voters, those that reach none themselves.
 */
export function strandedBy(
  faults: readonly LinkFault[],
  { names, voters }: { readonly names: readonly string[]; readonly voters: readonly string[] },
  leader: string | null,
): string[] {
  const reached = reachedBy(faults, names);
  const hasMajority = (name: string) =>
    voters.filter((voter) => reached.get(name)?.includes(voter)).length > voters.length / 2;
  const followers = leader !== null && hasMajority(leader) ? reached.get(leader) : undefined;
  return names.filter((name) => !(followers?.includes(name) ?? hasMajority(name)));
}
