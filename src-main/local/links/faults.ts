import type { LinkFault, LinkTrouble } from '@shared/contract/links';
import { troubleOf } from '@shared/contract/links';
import type { LinkRule, RuledLink } from '../relay/protocol';

/** A node's name, which faults use, and its peer port, which links use. */
export interface LinkedNode {
  readonly name: string;
  readonly peerPort: number;
}

/**
 * The rule for each direction that these faults affect. Where faults overlap, the worst value of each kind and the
 * first flap apply.
 */
export function rulesOf(faults: readonly LinkFault[], nodes: readonly LinkedNode[]): readonly RuledLink[] {
  return nodes.flatMap((from) =>
    nodes.flatMap((to) => {
      if (from === to) return [];
      const troubles = faults.flatMap((fault) => troubleOf(fault, from.name, to.name) ?? []);
      const rule = troubles.map(ruleOf).reduce<LinkRule | null>(worse, null);
      return rule ? [{ from: from.peerPort, to: to.peerPort, rule }] : [];
    }),
  );
}

/** What is left of a fault among the other nodes; null for nothing. */
export function withoutNode(fault: LinkFault, node: string): LinkFault | null {
  switch (fault.kind) {
    case 'cut-off':
      return fault.node === node ? null : fault;
    case 'link':
      return fault.from === node || fault.to === node ? null : fault;
    case 'split': {
      const groups = fault.groups
        .map((group) => group.filter((name) => name !== node))
        .filter((group) => group.length > 0);
      return groups.length > 1 ? { ...fault, groups } : null;
    }
  }
}

function ruleOf(trouble: LinkTrouble): LinkRule {
  const fine = { cut: false, flap: null, delayMs: 0, jitterMs: 0, bytesPerSecond: null };
  switch (trouble.kind) {
    case 'cut':
      return { ...fine, cut: true };
    case 'flap':
      return { ...fine, flap: { upMs: trouble.upMs, downMs: trouble.downMs } };
    case 'slow': {
      const { delayMs, jitterMs, bytesPerSecond } = trouble;
      return { ...fine, delayMs, jitterMs, bytesPerSecond };
    }
  }
}

function worse(one: LinkRule | null, other: LinkRule): LinkRule {
  if (one === null) return other;
  const rates = [one.bytesPerSecond, other.bytesPerSecond].filter((rate) => rate !== null);
  return {
    cut: one.cut || other.cut,
    flap: one.flap ?? other.flap,
    delayMs: Math.max(one.delayMs, other.delayMs),
    jitterMs: Math.max(one.jitterMs, other.jitterMs),
    bytesPerSecond: rates.length === 0 ? null : Math.min(...rates),
  };
}
