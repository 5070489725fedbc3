import type { Fact, Story, StoryPart } from '@shared/contract/stories';
import { quorumOf } from '@shared/etcd/quorum';
import { isoOf } from '@shared/micros';
import { inTurn } from '../../../i18n/list';
import { t, type TextKey } from '../../../i18n/text';
import { formatClockMs, formatMicros, formatNumber } from '../../../words/format';
import { playgroundText } from '../../../words/playground';

export function titleOf({ kind, about, leader, to }: Story): string {
  if (kind === 'cut-off') return t('story.title.cutOff', { about });
  if (kind === 'no-quorum') return t(to === null ? 'story.title.noQuorum' : 'story.title.quorumBack');
  if (leader === null) return t('story.title.vacant');
  if (about === null) return t('story.title.first', { leader });
  return t(about === leader ? 'story.title.again' : 'story.title.change', { about, leader });
}

/** A part of a story in words. */
export function sentenceOf({ at, node, fact }: StoryPart): string {
  const after =
    'after' in fact && fact.after !== null ? t('story.after', { time: formatMicros(fact.after) }) : '';
  const named = { ...fact, node, after, at: formatClockMs(isoOf(at)) };
  const say = (key: TextKey, more = {}) => t(key, { ...named, ...more });
  switch (fact.kind) {
    case 'leaves':
      return say(
        `story.fact.leaves.${fact.how}`,
        fact.led === null ? {} : { node: t('story.leader', named) },
      );
    case 'toppled':
      return inTurn([say('story.fact.toppled'), ...(fact.hasPreVote ? [] : [say('story.fact.withPreVote')])]);
    case 'notices':
      return say(`story.fact.notices.${fact.ballot}`);
    case 'refuses':
      return say(`story.fact.refuses.${fact.refusal}`);
    case 'no-quorum':
      return say('story.fact.no-quorum', { needed: quorumOf(fact.voters) });
    case 'in-vain':
      return say(fact.raisedTo === null ? 'story.fact.preVotesInVain' : 'story.fact.votesInVain', {
        rounds: formatNumber(fact.rounds),
      });
    case 'returns':
      return say(`story.fact.returns.${fact.how}`);
    case 'wins':
      return say('story.fact.wins', { took: formatMicros(fact.took) });
    case 'clients':
      return ofClients(fact);
    case 'testimony':
      return playgroundText(fact.testimony);
    case 'disconnects':
    case 'no-answer':
    case 'hands-over':
    case 'steps-down':
    case 'learner':
    case 'leads':
    case 'follows':
      return say(`story.fact.${fact.kind}`);
  }
}

function ofClients({ outage, failed, lost }: Extract<Fact, { kind: 'clients' }>): string {
  return inTurn([
    ...(outage === null ? [] : [t('story.clients.outage', { time: formatMicros(outage) })]),
    t('story.clients.failed', { n: formatNumber(failed) }, failed),
    typeof lost === 'number'
      ? t('story.clients.lost', { n: formatNumber(lost) }, lost)
      : t(`story.clients.${lost}`),
  ]);
}

const TERMS = ['preVote', 'term', 'quorum', 'learner', 'heartbeat', 'acknowledged'] as const;

/** A sentence in pieces; the words that the glossary explains have a hint. */
export function explained(
  sentence: string,
): readonly { readonly text: string; readonly hint: string | undefined }[] {
  const hints = new Map(
    TERMS.map((term) => [t(`story.glossary.${term}.word`), t(`story.glossary.${term}.means`)]),
  );
  const words = new RegExp(`\\b((?:${[...hints.keys()].join('|')})s?)\\b`);
  return sentence.split(words).map((text) => ({ text, hint: hints.get(text.replace(/s$/, '')) }));
}
