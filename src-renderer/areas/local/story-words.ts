import type { Headline, Health, Quorum } from '@shared/contract/health';
import type { Cluster } from '@shared/contract/local';
import { type MembersReport, type MembersState, outsideOf } from '@shared/contract/members';
import { isAlive, isRunning, isStalled } from '@shared/local/running';
import { isApart } from '@shared/local/sides';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';

/** A sentence below the headline. The first four kinds say how the quorum stands. */
export interface StoryWords {
  readonly kind: 'held' | 'edge' | 'lost' | 'none-up' | 'warning' | 'remark';
  readonly text: string;
}

/** While nodes are down on purpose, there is no failure to count on or to mend; before they answer, none is known. */
const WITH_QUORUM: readonly Headline['kind'][] = ['waiting', 'leads', 'elected', 'electing', 'no-leader'];

/** How many more failures a local cluster tolerates, and what needs attention. */
export function storyWords(cluster: Cluster, report: MembersReport): readonly StoryWords[] {
  const { health } = report;
  return [
    ...(WITH_QUORUM.includes(health.headline.kind) ? quorumLines(health, isApart(cluster)) : []),
    ...notJoinedLines(cluster, health.headline),
    ...(isApart(cluster) ? [] : stalledLines(cluster)),
    ...movedLines(cluster, health.quorum),
    ...outsideLines(cluster, report),
  ];
}

function quorumLines(health: Health, isApart: boolean): readonly StoryWords[] {
  const line = standing(health, isApart);
  const { untold, isAssumed } = health.quorum;
  if (untold === 0 && !isAssumed) return [line];
  const text = isAssumed ? t('local.quorum.assumed') : t('local.quorum.untold', {}, untold);
  return [line, { kind: 'remark', text }];
}

function standing(health: Health, isApart: boolean): StoryWords {
  const { kind, up, voters, spare, untold } = health.quorum;
  const words = isApart ? 'apart' : 'quorum';
  const named = { up, voters, spare };
  const warns = (text: string): StoryWords => ({ kind: 'edge', text });
  if (kind === 'none-up') return { kind: 'none-up', text: t('local.quorum.none') };
  if (kind === 'lost') return { kind: 'lost', text: adviceFor(health, isApart) };
  if (health.headline.kind === 'no-leader') return warns(t('local.quorum.leaderless', named));
  if (spare > 0) return { kind: 'held', text: t(`local.${words}.held`, named, spare) };
  if (untold > 0 && !isApart) return warns(t('local.quorum.mayLose', named));
  return warns(t(voters === 1 ? 'local.quorum.single' : `local.${words}.edge`, named));
}

/**
 * Names the nodes that wait for the user before they join, as after a restore that was cut short. The quorum leaves them out,
 * and only a leader can take them in.
 */
function notJoinedLines(cluster: Cluster, headline: Headline): readonly StoryWords[] {
  if (cluster.busy !== null || !isRunning(cluster) || headline.kind === 'no-leader') return [];
  const waiting = cluster.nodes.filter((node) => node.joins !== null && !node.busy && !isAlive(node));
  if (waiting.length === 0) return [];
  const nodes = formatList(waiting.map(({ name }) => name));
  return [{ kind: 'warning', text: t('local.quorum.notJoined', { nodes }, waiting.length) }];
}

/** Names the stalled nodes. They answer, but do not count towards the quorum. */
function stalledLines({ nodes }: Cluster): readonly StoryWords[] {
  const stalled = nodes.filter(({ state, isLearner }) => isStalled(state) && !isLearner);
  if (stalled.length === 0) return [];
  const text = t(
    'local.quorum.stalled',
    { nodes: formatList(stalled.map(({ name }) => name)) },
    stalled.length,
  );
  return [{ kind: 'remark', text }];
}

/** Names the way back for a node that runs at ports which the members do not know. Only a quorum can learn them. */
function movedLines({ nodes }: Cluster, quorum: Quorum): readonly StoryWords[] {
  if (quorum.kind === 'held' || nodes.length === 1) return [];
  return nodes.filter(isAlive).flatMap(({ name, movedFrom, busy }) => {
    if (movedFrom === undefined || busy) return [];
    const text = t('local.quorum.moved', { node: name, port: String(movedFrom - 1) });
    return { kind: 'warning', text };
  });
}

/** Reports members that were added by hand: the quorum leaves out learners, and any such member can hold up a change of etcd. */
function outsideLines(cluster: Cluster, members: MembersState): readonly StoryWords[] {
  const outside = outsideOf(members);
  if (cluster.busy !== null || !isRunning(cluster) || outside.length === 0) return [];
  const learners = outside.filter(({ isLearner }) => isLearner).length;
  const lines: StoryWords[] = [];
  if (learners > 0) lines.push({ kind: 'remark', text: t('local.quorum.learnersOutside', {}, learners) });
  if (cluster.etcdBefore)
    lines.push({
      kind: 'warning',
      text: t('local.etcd.outside', { version: cluster.version }),
    });
  return lines;
}

/** What brings a lost quorum back, or why no start can. */
function adviceFor({ quorum, headline, ...health }: Health, isApart: boolean): string {
  const { up, voters, needed, missing } = quorum;
  const named = { up, voters, needed, missing };
  const obstacle = headline.kind === 'no-leader' ? health.obstacle : null;
  if (quorum.voters - quorum.untold < quorum.needed) return t('local.quorum.tooFew', named);
  if (obstacle?.kind === 'data') return t('local.quorum.data', named);
  if (obstacle) return t('local.quorum.links', named, obstacle.missing);
  if (isApart) return t('local.apart.lost', named, quorum.up);
  return t(quorum.untold > 0 ? 'local.quorum.mayLack' : 'local.quorum.lost', named, quorum.missing);
}
