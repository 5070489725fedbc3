import type { LastingFault, LinkFault } from '@shared/contract/links';
import type { Cluster } from '@shared/contract/local';
import { groupsOf, worstTrouble } from '@shared/contract/links';
import type { LinkWords } from '../../../members/cluster-kind';
import { voterNodes } from '@shared/contract/nodes';
import { quorumOf } from '@shared/etcd/quorum';
import { troubleText } from '../../../words/faults';

/** How links flap unless the user says otherwise. Milliseconds. */
export const FLAP = { upMs: 2000, downMs: 1000 };

/** What cut a node off last, and when; null for nothing. */
export function cutOffBy({ faults }: Cluster, name: string): LastingFault | null {
  const isCause = ({ fault }: LastingFault) => {
    if (fault.kind === 'link') return fault.trouble.kind === 'cut' && [fault.from, fault.to].includes(name);
    return true;
  };
  return faults.findLast(isCause) ?? null;
}

/** A side of a split, and whether it can elect a leader and take writes. */
export interface Side {
  readonly names: readonly string[];
  /** How many of them are up. */
  readonly up: number;
  readonly hasQuorum: boolean;
}

/** The sides into which a fault would divide a cluster with this many voters; the largest first. */
export function sidesOf(fault: LinkFault, nodes: Cluster['nodes'], voters: number): readonly Side[] {
  const isUp = (name: string) =>
    voterNodes(nodes).some((node) => node.name === name && ['up', 'unhealthy'].includes(node.state.kind));
  const names = nodes.map(({ name }) => name);
  return groupsOf([fault], names).map((group) => {
    const up = group.filter(isUp).length;
    return { names: group, up, hasQuorum: up >= quorumOf(voters) };
  });
}

/** See `ClusterParts`. */
export function linkTrouble({ faults }: Cluster, from: string, to: string): LinkWords | null {
  const worst = worstTrouble(
    faults.map(({ fault }) => fault),
    from,
    to,
  );
  return worst && { isCut: worst.kind === 'cut', text: troubleText(worst) };
}
