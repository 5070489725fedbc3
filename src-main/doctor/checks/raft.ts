import type { MemberStatus } from '@shared/contract/members';
import { ELECTION_LIMIT } from '@shared/etcd/limits';
import { increase, valueOf } from '../../etcd/metrics/scrape';
import { type Check, eachStatus, levelAt, seen } from './check';
import { eachScrape } from './scrapes';

/** Entries that are committed and not applied. etcd refuses writes from the second figure on. */
const UNAPPLIED = { warning: 1000, critical: 5000 };
/** Scrapes are kept at intervals, so the oldest can be this much younger than `ELECTION_LIMIT.withinMs`. Milliseconds. */
const KEPT_GAP_MS = 2 * 60_000;

const committed = ({ raftIndex }: MemberStatus) => BigInt(raftIndex ?? 0);

/** A member lags when it has not reached, by the second sample, where the leader was at the first. */
export const lag: Check = (facts) => {
  const { health } = facts.cluster;
  if (health.total === 1 && health.up === 1) return 'oneMember';
  const leading = facts.members.find(({ role }) => role === 'leader');
  const [then, now] = [leading?.earlier, leading?.status];
  if (!then || !now) return eachStatus(facts, () => []);
  return eachStatus(facts, (status, { name: member, role }) => {
    if (role === 'leader') return [];
    if (committed(status) >= committed(then)) return seen('ok', 'keepsUp', { member });
    return seen('warning', 'behind', { member, count: Number(committed(now) - committed(status)) });
  });
};

export const apply: Check = (facts) =>
  eachStatus(facts, (status, { name: member, earlier }) => {
    const gapOf = (of: MemberStatus) => Number(committed(of) - BigInt(of.raftAppliedIndex ?? committed(of)));
    const count = gapOf(status);
    // A burst of writes passes.
    const lasting = count >= UNAPPLIED.critical ? count : Math.min(count, gapOf(earlier ?? status));
    const level = levelAt(lasting, UNAPPLIED.warning, UNAPPLIED.critical);
    return seen(level, level === 'ok' && count >= UNAPPLIED.warning ? 'burst' : 'unapplied', {
      member,
      count,
    });
  });

export const elections: Check = (facts) =>
  eachScrape(facts, ({ member, latest, earlier: [oldest] }) => {
    const { count: limit, withinMs } = ELECTION_LIMIT;
    const name = 'etcd_server_leader_changes_seen_total';
    const judged = (count: number, spanMs: number) => [
      seen(levelAt(count, limit), 'elections', { member, count, spanMs }),
    ];
    // The first leader that a member learns of is no change.
    const sinceStart = Math.max(0, (valueOf(latest, name) ?? 0) - 1);
    const startedAt = valueOf(latest, 'process_start_time_seconds');
    const upMs = startedAt === null ? null : Math.max(0, latest.at - startedAt * 1000);
    if (upMs !== null && (upMs <= withinMs || sinceStart < limit)) return judged(sinceStart, upMs);
    const count = oldest ? increase(oldest, latest, name) : null;
    if (!oldest || count === null) return 'tooShort';
    const spanMs = latest.at - oldest.at;
    const isSure = count >= limit || sinceStart < limit || spanMs >= withinMs - KEPT_GAP_MS;
    return isSure ? judged(count, spanMs) : 'tooShort';
  });

export const peers: Check = (facts) => {
  const { list, health } = facts.cluster;
  const all = list?.filter(({ name }) => name !== '');
  if (health.up === 1 && (all?.length ?? health.total) === 1) return 'oneMember';
  return eachScrape(facts, ({ member, latest }) => {
    const activeTo = (id?: string) =>
      valueOf(latest, 'etcd_network_active_peers', (labels) => id === undefined || labels['Remote'] === id) ??
      0;
    const names = all
      ? all.flatMap(({ memberId, name }) =>
          memberId !== latest.memberId && activeTo(memberId) === 0 ? name : [],
        )
      : [];
    if (names.length > 0) return [seen('warning', 'peersMissing', { member, names })];
    const [count, total] = [activeTo(), (all?.length ?? health.total) - 1];
    return [seen(count < total ? 'warning' : 'ok', 'peers', { member, count, total })];
  });
};
