import { CircleAlert, CircleCheck, Crown, Hourglass, LoaderCircle, Moon, UserRound, Vote } from '@lucide/vue';
import type { Headline } from '@shared/contract/health';
import { t } from '../i18n/text';
import { headlineWords } from '../words/headline';
import type { StoryLine } from './cluster-kind';

const WAITS = { icon: Hourglass, tone: 'text-ink-faint' };
const RESTS = { icon: Moon, tone: 'text-ink-faint' };
const FAILS = { icon: CircleAlert, tone: 'text-danger' };
const VOTES = { icon: Vote, tone: 'text-candidate' };
const VACANT = { icon: Vote, tone: 'text-danger' };
const LEADS = { icon: Crown, tone: 'text-leader' };

const LOOKS = {
  elected: LEADS,
  leads: LEADS,
  electing: VOTES,
  waiting: VOTES,
  'no-leader': VACANT,
  vacant: VACANT,
  asleep: RESTS,
  stopping: RESTS,
  starting: WAITS,
  asking: WAITS,
  fallen: FAILS,
  silent: FAILS,
  clusters: FAILS,
  unusable: FAILS,
  unreachable: FAILS,
  stranger: { icon: Vote, tone: 'text-warn' },
  connecting: { icon: LoaderCircle, tone: 'text-ink-faint animate-spin' },
  untold: { icon: CircleCheck, tone: 'text-ink-muted' },
  signIn: { icon: UserRound, tone: 'text-warn' },
};

/** The headline with its icon: see `headlineWords`. */
export function headlineLine(headline: Headline, isNews = false): StoryLine {
  const look = LOOKS[headline.kind];
  const line = { ...look, ...headlineWords(headline, isNews) };
  return look === LEADS ? { ...line, hint: t('members.ring.termHint') } : line;
}
