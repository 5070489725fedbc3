import { isSingleKey, type Site, type SiteChange, type SiteState } from '@shared/contract/patterns';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { formatClock, formatMs } from '../../../words/format';

/** An instance flaps when it leaves so often within this time. */
const FLAPPING = { times: 3, withinMs: 5 * 60_000 };

/** The time of day, from milliseconds since 1970. */
export function clockOf(at: number): string {
  return formatClock(new Date(at).toISOString());
}

/** A service, an election or a lock in a sentence or two. */
export function summaryOf(site: Site, { entries, heldSince, listedAt }: SiteState, now: number): string {
  const { pattern } = site;
  const [first] = entries;
  if (!first || (isSingleKey(site) && first.who === '')) return t(`patterns.empty.${pattern}`);
  if (pattern === 'config') return '';
  if (pattern === 'discovery') {
    const instances = t('patterns.instances', {}, entries.length);
    const n = new Set(entries.map(({ service }) => service)).size;
    return n === 1 ? instances : t('patterns.services', { instances, n });
  }
  if (first.term && first.term.endsAt < now) return t('patterns.overdue', first);
  const left = Math.max(0, Math.round((now - (heldSince ?? listedAt)) / 1000));
  const time = left < 60 ? t('patterns.lease.left', { left }) : formatMs(left * 1000);
  const held = t(`patterns.holds.${pattern}`, {
    who: first.who,
    time: heldSince === null ? t('patterns.atLeast', { time }) : time,
  });
  return isSingleKey(site) ? held : inTurn([held, t('patterns.waiting', {}, entries.length - 1)]);
}

/**
 * The instances that keep leaving, the worst first. They count by address, since go-zero and Kratos come back with another key.
 * The history is bounded, so each count is a minimum.
 */
export function flappingIn(
  history: readonly SiteChange[],
  now: number,
): readonly { who: string; n: number }[] {
  const counts = new Map<string, number>();
  for (const { keys } of history.filter(({ at }) => at !== null && now - at < FLAPPING.withinMs)) {
    for (const { service, before, after } of keys) {
      const who = `${service} ${before ?? ''}`;
      if (after === null) counts.set(who, (counts.get(who) ?? 0) + 1);
    }
  }
  return [...counts]
    .flatMap(([who, n]) => (n >= FLAPPING.times ? { who, n } : []))
    .sort((one, other) => other.n - one.n);
}
