import type { Moment } from '@shared/contract/moments';
import type { Clock } from '@shared/contract/timeline';
import { eachInSlices } from '../../base/scheduling/slices';

/** A message of only one direction that seems to take longer than this shows a wrong clock. Microseconds. */
const SLOWEST_MESSAGE = 100_000;

/** `at(a, b)`: by how much the clock of node `b` can be ahead of that of node `a`, at most. */
type Bounds = (from: number, to: number) => number;

/**
 * Estimates how the nodes' clocks differ, as NTP does: no message arrives before it was sent, so a request for a vote and its answer
 * bound the difference from both sides. The middle is the estimate, and half the distance its error. Pre-votes are of no use: they
 * repeat within a term. Assumes that each clock was off by the same amount all the time. `hasWholeSeconds`: the times
 * are up to a second early. Works in slices, and rejects as `signal` does.
 */
export async function estimateClocks(
  nodes: readonly string[],
  moments: readonly Moment[],
  hasWholeSeconds: boolean,
  signal?: AbortSignal,
): Promise<Clock[]> {
  const direct = await fastestMessages(nodes, moments, signal);
  const rounding = hasWholeSeconds ? 1e6 : 0;
  // etcd 3.4's JSON cuts its times to milliseconds. Clocks that drift need more slack until the bounds agree.
  let slack = rounding + (moments.every(({ at }) => at % 1000 === 0) ? 1000 : 1);
  let bounds = closure(direct, slack);
  while (nodes.some((_, node) => bounds(node, node) < 0)) bounds = closure(direct, (slack *= 2));
  const partners = nodes.map((_, one) => nodes.filter((__, other) => bounds(one, other) < Infinity).length);
  const base = partners.indexOf(Math.max(...partners));
  const isOff = direct.some((row) => row.some((took) => took < -1000 - rounding));
  const clocks = nodes.map((node, index): Clock => {
    const [min, max] = [-bounds(index, base), bounds(base, index)];
    if (index === base) return { node, ahead: 0, error: 0, isCorrected: false };
    if (max === Infinity) return { node, ahead: null, error: null, isCorrected: false };
    if (min === -Infinity) {
      const ahead = max - slack;
      return { node, ahead, error: null, isCorrected: isOff || ahead > SLOWEST_MESSAGE + rounding };
    }
    const error = Math.max(slack, Math.ceil((max - min) / 2));
    return {
      node,
      ahead: Math.round((min + max) / 2),
      error,
      isCorrected: isOff || min > 0 || max < 0,
    };
  });
  return [...clocks.splice(base, 1), ...clocks];
}

/** For each pair of nodes, the least time from the sender's line to the receiver's, by their own clocks. */
async function fastestMessages(
  nodes: readonly string[],
  moments: readonly Moment[],
  signal: AbortSignal | undefined,
): Promise<number[][]> {
  const fastest = nodes.map(() => nodes.map(() => Infinity));
  const votes = new Map<string, number | undefined>();
  /** For each node, the last term of which it learnt from others that the election is over. */
  const followed = new Map<string, string>();
  const keyOf = (...parts: readonly string[]) => JSON.stringify(parts);
  await eachInSlices(signal, moments, ({ at, node, what }) => {
    if (what.kind === 'follows') followed.set(node, what.term);
    if (what.kind === 'forced') followed.set(node, what.peerTerm ?? what.term);
    if (what.kind !== 'votes' || what.ballot !== 'vote') return;
    // A node that still has a leader logs its own term, not that of the request.
    if (what.refusal === 'hears-leader' || what.refusal === 'leads') return;
    // A node that was frozen answers long after the election, which says nothing about its clock.
    const isLate = followed.get(node) === what.term;
    const key = keyOf(node, what.peer, what.term);
    // Terms begin anew after a restore, and nothing shows which request a repeated vote answers.
    votes.set(key, isLate || votes.has(key) ? undefined : at);
  });
  await eachInSlices(signal, moments, ({ at, node, what }) => {
    if ((what.kind !== 'asks' && what.kind !== 'hears') || what.ballot !== 'vote') return;
    const votedAt = votes.get(keyOf(what.peer, node, what.term));
    if (votedAt === undefined) return;
    const [from, to, took] =
      what.kind === 'asks' ? [node, what.peer, votedAt - at] : [what.peer, node, at - votedAt];
    const [row, column] = [fastest[nodes.indexOf(from)], nodes.indexOf(to)];
    if (row) row[column] = Math.min(row[column] ?? Infinity, took);
  });
  return fastest;
}

/** The bounds that follow over third nodes (Floyd and Warshall). */
function closure(direct: readonly (readonly number[])[], slack: number): Bounds {
  const rows = direct.map((row, from) => row.map((took, to) => (from === to ? 0 : took + slack)));
  const bounds: Bounds = (from, to) => rows[from]?.[to] ?? Infinity;
  for (const via of rows.keys())
    for (const [from, row] of rows.entries())
      for (const to of row.keys()) row[to] = Math.min(bounds(from, to), bounds(from, via) + bounds(via, to));
  return bounds;
}
