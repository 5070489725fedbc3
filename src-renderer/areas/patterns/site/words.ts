import {
  isSingleKey,
  type Site,
  type SiteChange,
  type SiteEntry,
  type SiteState,
} from '@shared/contract/patterns';
import { inTurn } from '../../../i18n/list';
import { t } from '../../../i18n/text';
import { formatClock, formatMs } from '../../../words/format';

/** An instance flaps when it leaves so often within this time. */
const FLAPPING = { times: 3, withinMs: 5 * 60_000 };
/** A port, a host name with dots, or a URL. */
const ADDRESS = /\w\.\w|:[\d/]/;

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
  const { holder, waiting } = queueOf(entries);
  const waits = t('patterns.waiting', {}, waiting.length);
  if (!holder) {
    const nested = site.prefix + first.name.slice(0, first.name.lastIndexOf('/'));
    return inTurn([t(`patterns.blocked.${pattern}`, { nested }), waits]);
  }
  const end = first.term && endOf(first.term, listedAt, now);
  if (end) return t(end === 'ended' ? 'patterns.overdue' : 'patterns.seemsOverdue', first);
  const left = Math.max(0, Math.round((now - (heldSince ?? listedAt)) / 1000));
  const time = left < 60 ? t('patterns.lease.left', { left }) : formatMs(left * 1000);
  const held = t(`patterns.holds.${pattern}`, {
    who: first.who,
    time: heldSince === null ? t('patterns.atLeast', { time }) : time,
  });
  return isSingleKey(site) ? held : inTurn([held, waits]);
}

/** null while a term lasts. Only a whole term without a renewal shows that the holder's clock is not just behind. */
export function endOf(
  { endsAt, ttl }: NonNullable<SiteEntry['term']>,
  listedAt: number,
  now: number,
): 'ended' | 'seemsEnded' | null {
  if (endsAt >= now) return null;
  return now - listedAt < ttl * 1000 ? 'seemsEnded' : 'ended';
}

/**
 * Who holds a lock or leads, and who waits. A key in a folder belongs to a nested lock or election, and is neither. While such a
 * key is the oldest, nobody holds: etcd's clients wait for all older keys under their prefix.
 */
export function queueOf(entries: readonly SiteEntry[]): {
  readonly holder: SiteEntry | null;
  readonly waiting: readonly SiteEntry[];
} {
  const own = entries.filter(({ name }) => !name.includes('/'));
  const holder = own.find((entry) => entry === entries[0]) ?? null;
  return { holder, waiting: own.slice(holder ? 1 : 0) };
}

/**
 * The instances that keep leaving and coming back, the worst first. They count by address where they have one, since go-zero and
 * Kratos come back with another key.
 * The history is bounded, so each count is a minimum.
 */
export function flappingIn(
  history: readonly SiteChange[],
  now: number,
): readonly { who: string; n: number }[] {
  const counts = new Map<string, number>();
  const away = new Set<string>();
  const recent = history.filter(({ at }) => at !== null && now - at < FLAPPING.withinMs);
  for (const { name, service, before, after } of recent.reverse().flatMap(({ keys }) => keys)) {
    const said = after ?? before ?? '';
    const who = `${service} ${ADDRESS.test(said) ? said : name.slice(name.lastIndexOf('/') + 1)}`;
    if (after !== null) away.delete(who);
    else if (!away.has(who)) {
      away.add(who);
      counts.set(who, (counts.get(who) ?? 0) + 1);
    }
  }
  return [...counts]
    .flatMap(([who, n]) => (n >= FLAPPING.times ? { who, n } : []))
    .sort((one, other) => other.n - one.n);
}
