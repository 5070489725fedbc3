import { CircleAlert, CircleCheck, Crown, Hourglass, LoaderCircle, Moon, UserRound, Vote } from '@lucide/vue';
import type { Election, Headline, Loss } from '@shared/contract/health';
import { formatList } from '../i18n/list';
import { t } from '../i18n/text';
import { formatClock, formatMs, formatNumber, shortened } from '../words/format';
import type { StoryLine } from './cluster-kind';

const WAITS = { icon: Hourglass, tone: 'text-ink-faint' };
const RESTS = { icon: Moon, tone: 'text-ink-faint' };
const FAILS = { icon: CircleAlert, tone: 'text-danger' };
const VOTES = { icon: Vote, tone: 'text-candidate' };
const VACANT = { icon: Vote, tone: 'text-danger' };
const LEADS = { icon: Crown, tone: 'text-leader' };

/** The headlines that have no data. */
const PLAIN = {
  asleep: [RESTS, 'local.story.asleep'],
  stopping: [RESTS, 'local.header.stopping'],
  starting: [WAITS, 'local.story.starting'],
  asking: [WAITS, 'local.story.asking'],
  waiting: [VOTES, 'local.story.waiting'],
  connecting: [{ icon: LoaderCircle, tone: 'text-ink-faint animate-spin' }, 'connections.remote.connecting'],
  untold: [{ icon: CircleCheck, tone: 'text-ink-muted' }, 'connections.remote.untold'],
  signIn: [{ icon: UserRound, tone: 'text-warn' }, 'connections.remote.signInTitle'],
  clusters: [FAILS, 'connections.remote.clusters.title'],
  unusable: [FAILS, 'connections.remote.unusable'],
  unreachable: [FAILS, 'connections.remote.dead'],
} as const;

/** The headline in words. Once the previous leader is back, its loss is told only while the election `isNews`. */
export function headlineLine(headline: Headline, isNews = false): StoryLine {
  const hint = t('members.ring.termHint');
  if (headline.kind === 'elected') {
    const isOld = headline.isSettled && headline.afterMs !== null && !isNews;
    return { ...LEADS, hint, ...electedWords(isOld ? { ...headline, lost: null } : headline) };
  }
  if (headline.kind === 'leads') {
    const named = { leader: shortened(headline.leader, 60), term: formatNumber(headline.term) };
    return { ...LEADS, hint, text: t('local.story.leads', named) };
  }
  if (headline.kind === 'electing')
    return { ...VOTES, text: t(`local.story.electing.${headline.lost.how}`, whoAndWhen(headline.lost)) };
  if (headline.kind === 'no-leader') {
    const { cause } = headline;
    return { ...VACANT, text: cause ? after(cause, t('local.story.noQuorum')) : t('local.story.noLeader') };
  }
  if (headline.kind === 'fallen') {
    const nodes = formatList(headline.withoutData);
    return { ...FAILS, text: nodes ? t('local.story.withoutData', { nodes }) : t('local.story.fallen') };
  }
  if (headline.kind === 'silent') return { ...FAILS, text: t('local.story.silent', {}, headline.count) };
  if (headline.kind === 'vacant')
    return { ...VACANT, text: t(`connections.remote.vacant.${headline.vacancy}`) };
  if (headline.kind === 'stranger')
    return { icon: Vote, tone: 'text-warn', text: t('connections.remote.stranger', { id: headline.id }) };
  const [look, key] = PLAIN[headline.kind];
  return { ...look, text: t(key) };
}

function electedWords({
  leader,
  term,
  at,
  lost,
  forcedBy,
  afterMs,
}: Election): Pick<StoryLine, 'text' | 'strong'> {
  const named = { leader, at: formatClock(at, true), term: formatNumber(term) };
  if (forcedBy !== null) return { text: t('local.story.forced', { ...named, node: forcedBy }) };
  const again = lost?.node === leader;
  if (!lost || afterMs === null) {
    const elected = t(again ? 'local.story.electedAgain' : 'local.story.elected', named);
    return { text: lost && !(again && lost.how === 'unknown') ? after(lost, elected) : elected };
  }
  const duration = formatMs(afterMs);
  const elected = t(again ? 'local.story.electedAgainAfter' : 'local.story.electedAfter', {
    ...named,
    duration,
  });
  return { text: after(lost, elected), strong: duration };
}

function after(loss: Loss, then: string): string {
  return t('local.story.both', { lost: t(`local.story.lost.${loss.how}`, whoAndWhen(loss)), then });
}

function whoAndWhen({ node, at }: Loss) {
  return { node, at: formatClock(at, true) };
}
