import type { Election, Headline, Loss } from '@shared/contract/health';
import { formatList } from '../i18n/list';
import { t } from '../i18n/text';
import { formatClock, formatMs, formatNumber, shortened } from './format';

export interface HeadlineWords {
  readonly text: string;
  /** The part of the text to stress. */
  readonly strong?: string;
}

/** The headlines that have no data. */
const PLAIN = {
  asleep: 'local.story.asleep',
  stopping: 'local.header.stopping',
  starting: 'local.story.starting',
  asking: 'local.story.asking',
  waiting: 'local.story.waiting',
  connecting: 'connections.remote.connecting',
  untold: 'connections.remote.untold',
  signIn: 'connections.remote.signInTitle',
  clusters: 'connections.remote.clusters.title',
  unusable: 'connections.remote.unusable',
  unreachable: 'connections.remote.dead',
} as const;

/** The headline in words. Once the previous leader is back, its loss is told only while the election `isNews`. */
export function headlineWords(headline: Headline, isNews = false): HeadlineWords {
  if (headline.kind !== 'elected') return { text: stateText(headline) };
  const isOld = headline.isSettled && (headline.afterMs !== null || headline.isHandover) && !isNews;
  return electedWords(isOld ? { ...headline, lost: null } : headline);
}

function stateText(headline: Exclude<Headline, { kind: 'elected' }>): string {
  if (headline.kind === 'leads')
    return t('local.story.leads', {
      leader: shortened(headline.leader, 60),
      term: formatNumber(headline.term),
    });
  if (headline.kind === 'electing')
    return t(`local.story.electing.${headline.lost.how}`, whoAndWhen(headline.lost));
  if (headline.kind === 'no-leader')
    return headline.cause ? after(headline.cause, t('local.story.noQuorum')) : t('local.story.noLeader');
  if (headline.kind === 'fallen') {
    const nodes = formatList(headline.withoutData);
    return nodes ? t('local.story.withoutData', { nodes }) : t('local.story.fallen');
  }
  if (headline.kind === 'silent') return t('local.story.silent', {}, headline.count);
  if (headline.kind === 'vacant') return t(`connections.remote.vacant.${headline.vacancy}`);
  if (headline.kind === 'stranger') return t('connections.remote.stranger', { id: headline.id });
  return t(PLAIN[headline.kind]);
}

function electedWords({ leader, term, at, lost, forcedBy, isHandover, afterMs }: Election): HeadlineWords {
  const named = { leader, at: formatClock(at, true), term: formatNumber(term) };
  if (forcedBy !== null) return { text: t('local.story.forced', { ...named, node: forcedBy }) };
  if (lost && isHandover) return { text: t('timeline.handedOver', { ...named, node: lost.node }) };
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
