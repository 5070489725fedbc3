import type { Happening, Moment } from '@shared/contract/moments';
import { t, type TextKey } from '../i18n/text';
import { faultText } from './faults';
import { formatNumber } from './format';
import { playgroundText } from './playground';

/** What happened to a node, as the rest of a sentence that begins with its name. */
export function wordsOf({ node, what, line }: Pick<Moment, 'node' | 'what' | 'line'>): string {
  const say = (key: TextKey, more = {}) => t(key, { ...what, ...more });
  switch (what.kind) {
    case 'became':
      // A status shows a role, but not when the node took it.
      return line === null && (what.role === 'leader' || what.role === 'follower')
        ? say(`timeline.what.seenAs.${what.role}`)
        : say(`timeline.what.became.${what.role}`);
    case 'lost':
      return say(what.peer === node ? 'timeline.what.leadsNoMore' : 'timeline.what.lost');
    case 'asks':
      return say(`timeline.what.asks.${what.ballot}`);
    case 'votes':
      return say(
        what.refusal ? `timeline.what.refuses.${what.refusal}` : `timeline.what.votes.${what.ballot}`,
      );
    case 'hears':
      if (what.peer === node) return say(`timeline.what.own.${what.ballot}`);
      return say(what.granted ? `timeline.what.gets.${what.ballot}` : `timeline.what.refused.${what.ballot}`);
    case 'cannot-connect':
      return say(what.isRefused ? 'timeline.what.connectionRefused' : 'timeline.what.unreachable');
    case 'joins':
      return say(`timeline.what.joins.${what.as}`);
    case 'reaches':
      return say(reachOf(what));
    case 'ends':
      return say(`timeline.what.ends.${what.how}`);
    case 'damaged':
      return say(`timeline.what.damaged.${what.how}`);
    case 'unseen':
      return say(`timeline.what.unseen.${what.why}`);
    case 'lags':
      return say(what.entries > 0 ? 'timeline.what.lags' : 'timeline.what.caughtUp', {
        entries: formatNumber(what.entries),
      });
    case 'fault':
      return say(what.isOver ? 'timeline.what.faultEnds' : 'timeline.what.fault', {
        fault: faultText(what.fault),
      });
    case 'client':
      return playgroundText(what.event);
    case 'testimony':
      return playgroundText(what.testimony);
    case 'follows':
    case 'forced':
    case 'steps-down':
    case 'hands-over':
    case 'takes-over':
    case 'removed':
    case 'other-cluster':
    case 'sends-snapshot':
    case 'restores-snapshot':
    case 'disconnects':
    case 'dropped':
    case 'starts':
    case 'stops':
    case 'pauses':
    case 'resumes':
    case 'load-starts':
    case 'load-ends':
      return say(`timeline.what.${what.kind}`);
  }
}

function reachOf({ others, of }: Extract<Happening, { kind: 'reaches' }>): TextKey {
  if (others === 0) return 'timeline.what.cutOff';
  return others === of ? 'timeline.what.healed' : 'timeline.what.reaches';
}
