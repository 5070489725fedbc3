import type { Moment } from '@shared/contract/moments';

export interface FirstLeader {
  readonly node: string;
  readonly term: string;
}

/**
 * Who led when logs begin, by the first line that names that leader. Null if no line does, or if a
 * leader is elected before.
 */
export function firstLeaderIn(moments: readonly Moment[]): FirstLeader | null {
  const asked = new Map<string, string>();
  for (const { node, what } of moments) {
    if (what.kind === 'forced' || what.kind === 'hands-over') return { node, term: what.term };
    if (what.kind === 'takes-over') return { node: what.peer, term: what.term };
    if (what.kind === 'lost') return { node: what.peer, term: termBefore(moments, node, what.term) };
    if (what.kind === 'follows' && what.former)
      return { node: what.former, term: termBefore(moments, node, what.term) };
    // A node that asked for pre-votes in its leader's term had only lost contact.
    if (what.kind === 'follows')
      return asked.get(node) === what.term ? { node: what.peer, term: what.term } : null;
    if (what.kind === 'became' && what.role === 'pre-candidate') asked.set(node, what.term);
    if (what.kind === 'became' && what.role === 'leader') return null;
  }
  return null;
}

/**
 * The term of the leader that a node lost. Its line has `term`, which an election may have raised already. Its first
 * request or vote has the term of its last entry, which came from that leader.
 */
function termBefore(moments: readonly Moment[], node: string, term: string): string {
  let isRaised = false;
  for (const { what, line } of moments.filter((moment) => moment.node === node)) {
    const [, ofLastEntry] = /\[logterm: (\d{1,20})/.exec(line ?? '') ?? [];
    if (ofLastEntry !== undefined) return ofLastEntry;
    if (what.kind === 'follows') isRaised ||= what.former !== undefined;
    if (what.kind === 'steps-down' || what.kind === 'follows') break;
    isRaised ||= what.kind === 'became' && what.role !== 'pre-candidate' && what.term === term;
  }
  return isRaised && term !== '0' ? String(BigInt(term) - 1n) : term;
}
