import type { Evidence, SkipReason } from '@shared/contract/doctor';
import type { Scrape } from '../../etcd/metrics/scrape';
import type { Facts } from '../facts/facts';
import { answered, isAbsence, seen, started, untold, type Verdict } from './check';

/** The time over which etcd's alerts take their percentiles. Milliseconds. */
const RECENT_MS = 5 * 60_000;

/** The metrics of one member. */
export interface Scrapes {
  readonly member: string;
  readonly latest: Scrape;
  /** The oldest of the last 5 minutes; null when the member was scraped only once. */
  readonly recent: Scrape | null;
  /** Those of the last 15 minutes, oldest first. */
  readonly earlier: readonly Scrape[];
}

/** Judges each member's metrics. One without them is unknown. The check is skipped when it is for every member that is up. */
export function eachScrape(facts: Facts, judge: (scrapes: Scrapes) => Verdict): Verdict {
  if (!facts.metrics || 'failure' in facts.metrics) return answered(facts.metrics, () => []);
  const all = facts.metrics.value;
  const verdicts = started(facts).map((of): Verdict => {
    const id = of.row?.status?.memberId ?? of.id;
    const found = all.find(({ memberId, endpoint }) => memberId === id || endpoint === of.endpoint);
    const member = of.name;
    if (!found?.latest) {
      const problem = of.isUp ? found?.problem : null;
      return [problem ? seen('unknown', 'noMetrics', { member, problem }) : untold(of)];
    }
    const { latest, earlier } = found;
    const recent = earlier.find(({ at }) => latest.at - at <= RECENT_MS) ?? null;
    return judge({ member, latest, recent, earlier });
  });
  const evidence = verdicts.flatMap((each): readonly Evidence[] => (typeof each === 'string' ? [] : each));
  const skipped = verdicts.find((each): each is SkipReason => typeof each === 'string');
  return evidence.every((each) => isAbsence(facts, each)) ? (skipped ?? evidence) : evidence;
}
