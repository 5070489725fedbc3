import type { Cluster } from '@shared/contract/local';
import type { MembersReport } from '@shared/contract/members';
import { type ClusterNode, withoutRemoved } from '@shared/contract/nodes';
import { halvesOf } from '@shared/local/sides';
import { isOpenTo } from '@shared/local/verbs';
import { leaderOf, type NodeView, viewNodes } from '../../src-renderer/members/nodes';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { namesOf } from './choose-cluster';
import { bringsBack, type Verb } from './words';

const { choose, fault } = texts.clusters;

export function isRole(target: string): target is 'leader' | 'follower' {
  return target === 'leader' || target === 'follower';
}

/**
 * The node that `leader`, `follower` or a name stands for. For `start` and `resume`, a role is the one that a node had
 * before, so that `start leader` undoes `kill leader`.
 */
export function chooseNode(
  cluster: Cluster,
  report: MembersReport,
  target: string,
  verb?: Verb,
): ClusterNode {
  const next = choose.nameNode(namesOf(cluster.nodes));
  if (!isRole(target)) {
    const node = cluster.nodes.find(({ name }) => name === target);
    if (node) return node;
    throw new CommandError(
      'NO_NODE',
      choose.noNode(cluster.name, target),
      choose.choices(namesOf(cluster.nodes)),
    );
  }
  const views = viewNodes(cluster, report).filter(({ node }) => !node.isRemoved);
  if (bringsBack(verb)) {
    const away = views.filter(({ node }) => isOpenTo(verb, node));
    const leader = formerLeader(away, report);
    const found = target === 'leader' ? leader : away.findLast((view) => view !== leader);
    if (found) return found.node;
    throw new CommandError('NO_NODE', choose.noneDown[verb](target), next);
  }
  // A follower that was cut off a moment ago still names its leader.
  const found =
    target === 'leader'
      ? leaderOf(views)
      : views.findLast(({ role, isCutOff }) => role === 'follower' && !isCutOff);
  if (found) return found.node;
  const what = target === 'leader' ? choose.noLeader(cluster.name) : choose.noFollower(cluster.name);
  throw new CommandError('NO_NODE', what, next);
}

/** The one whose loss the headline tells, or else the last one that led when it last answered. */
function formerLeader(away: readonly NodeView[], { health }: MembersReport): NodeView | undefined {
  const lost = 'lost' in health.headline ? health.headline.lost?.node : undefined;
  const termOf = ({ row }: NodeView) => Number(row?.status?.raftTerm);
  const led = away.filter(({ row }) => row?.status && row.status.leader === row.status.memberId);
  return away.find(({ name }) => name === lost) ?? led.sort((a, b) => termOf(b) - termOf(a))[0];
}

/** The groups of a split. Each of `typed` lists the nodes of a group with commas, and the other nodes form one more. */
export function chooseGroups(
  cluster: Cluster,
  report: MembersReport,
  typed: readonly string[],
  advice = fault.groupsNext,
): string[][] {
  if (typed.length === 0) return halvesOf(namesOf(cluster.nodes));
  const groups = typed.map((group) =>
    group.split(',').map((target) => chooseNode(cluster, report, target).name),
  );
  const chosen = groups.flat();
  const twice = chosen.find((name, index) => chosen.indexOf(name) < index);
  if (twice !== undefined) throw new CommandError('USAGE', fault.twice(twice), advice);
  const rest = namesOf(cluster.nodes).filter((name) => !chosen.includes(name));
  if (rest.length > 0) return [...groups, rest];
  if (groups.length === 1) throw new CommandError('USAGE', fault.oneGroup, advice);
  return groups;
}

export function refuseAlone(cluster: Cluster): void {
  if (withoutRemoved(cluster.nodes).length > 1) return;
  throw new CommandError('NO_LINKS', fault.alone(cluster.name), fault.aloneNext);
}
