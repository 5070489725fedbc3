import type { Testimony } from '../contract/playground';
import type { Fact, Story, StoryPart } from '../contract/stories';
import { quorumOf } from '../etcd/quorum';
import type { Leaves } from '../language';
import { isoOf } from '../micros';
import type en from './en';

type TextKey = `story.${Leaves<typeof en>}`;

/** How texts and figures are written: the window and a drill's report tell the same stories. */
export interface Wording {
  readonly t: (key: TextKey, named?: Readonly<Record<string, unknown>>, count?: number) => string;
  readonly inTurn: (sentences: readonly string[]) => string;
  readonly formatClockMs: (iso: string) => string;
  readonly formatMicros: (micros: number) => string;
  readonly formatNumber: (value: number) => string;
}

/** What a story is about, in a few words. */
export function titleIn({ t }: Wording, { kind, about, leader, to, parts }: Story): string {
  if (parts.some(({ fact }) => fact.kind === 'reused-term')) return t('story.title.anew', { leader });
  if (parts[0]?.fact.kind === 'other-cluster') return t('story.title.otherCluster');
  if (kind === 'cut-off') return t('story.title.cutOff', { about });
  if (kind === 'leaderless')
    return t(to === null ? 'story.title.leaderless' : 'story.title.leaderBack', { about });
  if (kind === 'no-quorum') return t(to === null ? 'story.title.noQuorum' : 'story.title.quorumBack');
  const fall = parts.find(({ fact }) => fact.kind === 'toppled')?.fact;
  if (leader === null && fall?.kind === 'toppled')
    return t('story.title.deposed', { about, peer: fall.peer });
  const has = (wanted: Fact['kind']) => parts.some(({ fact }) => fact.kind === wanted);
  if (leader === null && has('steps-down') && !has('leaves')) return t('story.title.steppedDown', { about });
  // A leader that does not answer may still lead.
  const isSilence = parts[0]?.fact.kind === 'no-answer';
  if (leader === null) return t(isSilence ? 'story.title.silent' : 'story.title.vacant', { about });
  if (about === null) return t('story.title.first', { leader });
  return t(about === leader ? 'story.title.again' : 'story.title.change', { about, leader });
}

/** A part of a story in words. */
export function sentenceIn(wording: Wording, { at, node, fact }: StoryPart): string {
  const { t, inTurn, formatClockMs, formatMicros, formatNumber } = wording;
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
      return inTurn([
        say(fact.peerTerm ? 'story.fact.toppledIn' : 'story.fact.toppled'),
        ...(fact.hasPreVote ? [] : [say('story.fact.withPreVote')]),
      ]);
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
    case 'unanswered': {
      const figures = { n: formatNumber(fact.rounds), took: formatMicros(fact.took) };
      return t(`story.fact.unanswered.${fact.ballot}`, { node, ...figures }, fact.rounds);
    }
    case 'cannot-connect':
      return say(fact.isRefused ? 'story.fact.connectionRefused' : 'story.fact.unreachable');
    case 'disconnects':
      return say(fact.term === null ? 'story.fact.disconnectsFollower' : 'story.fact.disconnects');
    case 'lost':
      return say(fact.peer === node ? 'story.fact.givesWay' : 'story.fact.lost');
    case 'returns':
      return say(`story.fact.returns.${fact.how}`);
    case 'wins':
      // A log in whole seconds does not show how long the votes took.
      return say(fact.took % 1e6 === 0 ? 'story.fact.winsUntimed' : 'story.fact.wins', {
        took: formatMicros(fact.took),
      });
    case 'clients':
      return ofClients(wording, fact);
    case 'testimony':
      return testimonyIn(wording, fact.testimony);
    case 'no-answer':
    case 'no-leader':
    case 'hands-over':
    case 'steps-down':
    case 'learner':
    case 'other-cluster':
    case 'reused-term':
    case 'ends-leaderless':
    case 'voted':
    case 'leads':
    case 'follows':
      return say(`story.fact.${fact.kind}`);
  }
}

function ofClients(
  { t, inTurn, formatMicros, formatNumber }: Wording,
  { outage, failed, lost }: Extract<Fact, { kind: 'clients' }>,
): string {
  return inTurn([
    ...(outage === null ? [] : [t('story.clients.outage', { time: formatMicros(outage) })]),
    t('story.clients.failed', { n: formatNumber(failed) }, failed),
    typeof lost === 'number'
      ? t('story.clients.lost', { n: formatNumber(lost) }, lost)
      : t(`story.clients.${lost}`),
  ]);
}

/** What the clients of a playground saw of a failover. */
export function testimonyIn({ t, inTurn, formatMicros }: Wording, testimony: Testimony): string {
  const seen = t(`story.saw.${testimony.pattern}`, testimony);
  if (!('client' in testimony)) return seen;
  const { keptLease, stalledMs } = testimony;
  const kept = stalledMs > 0 ? 'story.saw.keptLate' : 'story.saw.kept';
  return inTurn([seen, t(keptLease ? kept : 'story.saw.lost', { time: formatMicros(stalledMs * 1000) })]);
}
