import { CircleAlert, Crown, Hourglass, Moon, ShieldAlert, ShieldCheck, ShieldX, Vote } from '@lucide/vue';
import type { Cluster, LeaderChange } from '@shared/contract/local';
import { type MembersState, outsideOf } from '@shared/contract/members';
import { isAlive, isRunning, isStalled } from '@shared/local/running';
import { formatList } from '../../i18n/list';
import { t } from '../../i18n/text';
import type { StoryLine } from '../../members/cluster-kind';
import type { Quorum } from '../../members/quorum';
import { formatClock, formatMs, formatNumber } from '../../words/format';
import type { Lost } from './loss';
import type { Obstacle } from './obstacle';
import type { Story } from './story';

/** Describes the cluster's latest event, and how many more failures it tolerates, in a sentence each. */
export function useStoryLines(): (
  story: Story,
  quorum: Quorum,
  /** Whether some nodes that run do not reach the others. */
  isApart?: boolean,
) => readonly StoryLine[] {
  const lostWords = ({ how, node, at }: Lost) =>
    t(`local.story.lost.${how}`, { node, at: formatClock(at, true) });

  function electedWords(change: LeaderChange, afterMs: number | null): string {
    const { leader, term, electedAt, lost, forcedBy } = change;
    const named = { leader, at: formatClock(electedAt, true), term: formatNumber(term) };
    if (forcedBy !== null) return t('local.story.forced', { ...named, node: forcedBy });
    const again = lost?.node === leader;
    if (!lost || afterMs === null) {
      const elected = t(again ? 'local.story.electedAgain' : 'local.story.elected', named);
      return lost && !(again && lost.how === 'unknown')
        ? t('local.story.both', { lost: lostWords(lost), then: elected })
        : elected;
    }
    const after = again ? 'local.story.electedAgainAfter' : 'local.story.electedAfter';
    const elected = t(after, { ...named, duration: formatMs(afterMs) });
    return t('local.story.both', { lost: lostWords(lost), then: elected });
  }

  function told(story: Story): StoryLine {
    switch (story.kind) {
      case 'asleep':
        return { icon: Moon, tone: 'text-ink-faint', text: t('local.story.asleep') };
      case 'fallen': {
        const text = story.withoutData
          ? t('local.story.withoutData', { nodes: formatList(story.withoutData) })
          : t('local.story.fallen');
        return { icon: CircleAlert, tone: 'text-danger', text };
      }
      case 'starting':
        return { icon: Hourglass, tone: 'text-ink-faint', text: t('local.story.starting') };
      case 'stopping':
        return { icon: Moon, tone: 'text-ink-faint', text: t('local.header.stopping') };
      case 'asking':
        return { icon: Hourglass, tone: 'text-ink-faint', text: t('local.story.asking') };
      case 'silent':
        return { icon: CircleAlert, tone: 'text-danger', text: t('local.story.silent', {}, story.count) };
      case 'leads':
        return {
          icon: Crown,
          tone: 'text-leader',
          text: t('local.story.leads', { leader: story.leader, term: formatNumber(story.term) }),
          hint: t('members.ring.termHint'),
        };
      case 'waiting':
        return { icon: Vote, tone: 'text-candidate', text: t('local.story.waiting') };
      case 'no-leader': {
        const text = story.cause
          ? t('local.story.both', { lost: lostWords(story.cause), then: t('local.story.noQuorum') })
          : t('local.story.noLeader');
        return { icon: Vote, tone: 'text-danger', text };
      }
      case 'electing':
        return {
          icon: Vote,
          tone: 'text-candidate',
          text: t(`local.story.electing.${story.lost.how}`, {
            node: story.lost.node,
            at: formatClock(story.lost.at, true),
          }),
        };
      case 'elected':
        return {
          icon: Crown,
          tone: 'text-leader',
          text: electedWords(story.change, story.afterMs),
          strong: story.afterMs === null ? undefined : formatMs(story.afterMs),
          hint: t('members.ring.termHint'),
        };
    }
  }

  function standing(quorum: Quorum, isApart: boolean, obstacle?: Obstacle): StoryLine {
    const words = isApart ? 'apart' : 'quorum';
    const isLowerBound = quorum.untold > 0 && !isApart;
    switch (quorum.kind) {
      case 'none-up':
        return { icon: ShieldX, tone: 'text-ink-faint', text: t('local.quorum.none') };
      case 'lost':
        return { icon: ShieldX, tone: 'text-danger', text: adviceFor(quorum, isApart, obstacle) };
      case 'held': {
        if (quorum.spare > 0)
          return {
            icon: ShieldCheck,
            tone: 'text-ok',
            text: t(`local.${words}.held`, { ...quorum }, quorum.spare),
          };
        if (isLowerBound)
          return { icon: ShieldAlert, tone: 'text-warn', text: t('local.quorum.mayLose', { ...quorum }) };
        const key = quorum.voters === 1 ? 'local.quorum.single' : (`local.${words}.edge` as const);
        return { icon: ShieldAlert, tone: 'text-warn', text: t(key, { ...quorum }) };
      }
    }
  }

  function untold({ untold: n, isAssumed }: Quorum): readonly StoryLine[] {
    if (n === 0 && !isAssumed) return [];
    const text = isAssumed ? t('local.quorum.assumed') : t('local.quorum.untold', {}, n);
    return [{ icon: null, tone: 'text-ink-muted', text }];
  }

  /** How the members stand to whom nobody leads although there are enough of them. */
  const leaderless = (quorum: Quorum): StoryLine => ({
    icon: ShieldAlert,
    tone: 'text-warn',
    text: t('local.quorum.leaderless', { ...quorum }),
  });

  // While nodes are down on purpose, there is no failure to count on or to mend; before they answer, none is known.
  return (story, quorum, isApart = false) => {
    if (['asleep', 'fallen', 'starting', 'stopping', 'asking', 'silent'].includes(story.kind))
      return [told(story)];
    const isLeaderless = story.kind === 'no-leader' && quorum.kind === 'held';
    const obstacle = story.kind === 'no-leader' ? story.obstacle : undefined;
    const stands = isLeaderless ? leaderless(quorum) : standing(quorum, isApart, obstacle);
    return [told(story), { ...stands, hint: t('members.ring.quorumHint') }, ...untold(quorum)];
  };
}

/**
 * Names the nodes that wait for the user before they join, as after a restore that was cut short. The quorum leaves them out,
 * and only a leader can take them in.
 */
export function notJoinedLines(cluster: Cluster, story: Story): readonly StoryLine[] {
  if (cluster.busy !== null || !isRunning(cluster) || story.kind === 'no-leader') return [];
  const waiting = cluster.nodes.filter((node) => node.joins !== null && !node.busy && !isAlive(node));
  if (waiting.length === 0) return [];
  const nodes = formatList(waiting.map(({ name }) => name));
  return [
    { icon: CircleAlert, tone: 'text-warn', text: t('local.quorum.notJoined', { nodes }, waiting.length) },
  ];
}

/** Names the stalled nodes. They answer, but do not count towards the quorum. */
export function stalledLines({ nodes }: Cluster): readonly StoryLine[] {
  const stalled = nodes.filter(({ state, isLearner }) => isStalled(state) && !isLearner);
  if (stalled.length === 0) return [];
  const text = t(
    'local.quorum.stalled',
    { nodes: formatList(stalled.map(({ name }) => name)) },
    stalled.length,
  );
  return [{ icon: null, tone: 'text-ink-muted', text }];
}

/** Names the way back for a node that runs at ports which the members do not know. Only a quorum can learn them. */
export function movedLines({ nodes }: Cluster, quorum: Quorum): readonly StoryLine[] {
  if (quorum.kind === 'held' || nodes.length === 1) return [];
  return nodes.filter(isAlive).flatMap(({ name, movedFrom, busy }) => {
    if (movedFrom === undefined || busy) return [];
    const text = t('local.quorum.moved', { node: name, port: String(movedFrom - 1) });
    return { icon: CircleAlert, tone: 'text-warn', text };
  });
}

/** Reports members that were added by hand: the quorum leaves out learners, and any such member can hold up a change of etcd. */
export function outsideLines(cluster: Cluster, members: MembersState | null): readonly StoryLine[] {
  const outside = outsideOf(members);
  if (cluster.busy !== null || !isRunning(cluster) || outside.length === 0) return [];
  const learners = outside.filter(({ isLearner }) => isLearner).length;
  const lines: StoryLine[] = [];
  if (learners > 0)
    lines.push({ icon: null, tone: 'text-ink-muted', text: t('local.quorum.learnersOutside', {}, learners) });
  if (cluster.etcdBefore)
    lines.push({
      icon: CircleAlert,
      tone: 'text-warn',
      text: t('local.etcd.outside', { version: cluster.version }),
    });
  return lines;
}

/** What brings a lost quorum back, or why no start can. */
function adviceFor(quorum: Extract<Quorum, { kind: 'lost' }>, isApart: boolean, obstacle?: Obstacle): string {
  const named = { ...quorum };
  if (quorum.voters - quorum.untold < quorum.needed) return t('local.quorum.tooFew', named);
  if (obstacle?.kind === 'data') return t('local.quorum.data', named);
  if (obstacle) return t('local.quorum.links', named, obstacle.missing);
  if (isApart) return t('local.apart.lost', named, quorum.up);
  return t(quorum.untold > 0 ? 'local.quorum.mayLack' : 'local.quorum.lost', named, quorum.missing);
}
