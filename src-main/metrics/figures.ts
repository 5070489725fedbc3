import type { Figure } from '@shared/contract/metrics';
import { callsBetween } from '../etcd/metrics/calls';
import { peerRoundTrips, quantile } from '../etcd/metrics/quantiles';
import { hasRestarted, increase, type Scrape, valueOf, type ValueName } from '../etcd/metrics/scrape';

/** A figure that is missing or null is a gap. */
export type Figures = Readonly<Partial<Record<Figure, number | null>>>;

/** One point of a member. Without the scrape before there are no rates, and after a restart there is nothing. */
export function figuresOf(before: Scrape | null, now: Scrape): Figures {
  const gauges = {
    watchers: valueOf(now, 'etcd_debugging_mvcc_watcher_total'),
    slowWatchers: valueOf(now, 'etcd_debugging_mvcc_slow_watcher_total'),
    size: valueOf(now, 'etcd_mvcc_db_total_size_in_bytes'),
    sizeInUse: valueOf(now, 'etcd_mvcc_db_total_size_in_use_in_bytes'),
    memory: valueOf(now, 'process_resident_memory_bytes'),
  };
  if (!before || before.at >= now.at) return gauges;
  if (hasRestarted(before, now)) return {};
  const seconds = (now.at - before.at) / 1000;
  const calls = callsBetween(before, now);
  return {
    ...gauges,
    logSync: quantile(0.99, before, now, 'etcd_disk_wal_fsync_duration_seconds')?.value ?? null,
    commit: quantile(0.99, before, now, 'etcd_disk_backend_commit_duration_seconds')?.value ?? null,
    peerRoundTrip: peerRoundTrips(before, now)[0]?.value ?? null,
    proposals: rate(before, now, 'etcd_server_proposals_committed_total'),
    failedProposals: rate(before, now, 'etcd_server_proposals_failed_total'),
    requests: calls && calls.all / seconds,
    failedRequests: calls && calls.failed / seconds,
    cpu: rate(before, now, 'process_cpu_seconds_total'),
  };
}

/** The growth of a counter per second; null as for `increase`. */
export function rate(before: Scrape, now: Scrape, name: ValueName): number | null {
  // This is a gauge of the commit index. It is 0 until a member that has just started commits something.
  if (name === 'etcd_server_proposals_committed_total' && valueOf(before, name) === 0) return null;
  const grown = increase(before, now, name);
  return grown === null ? null : (grown * 1000) / (now.at - before.at);
}

/** Bytes; null when it is not reported or switched off. */
export function quotaOf(scrape: Scrape): number | null {
  const quota = valueOf(scrape, 'etcd_server_quota_backend_bytes') ?? 0;
  return quota > 0 ? quota : null;
}
