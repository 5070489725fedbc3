import type { Evidence, Level } from '@shared/contract/doctor';
import { exceeded, LIMITS, type Limits, MIN_SAMPLES } from '@shared/etcd/limits';
import { callsBetween } from '../../etcd/metrics/calls';
import type { Labels } from '../../etcd/metrics/prometheus';
import { peerRoundTrips, type Quantile, quantile } from '../../etcd/metrics/quantiles';
import { type HistogramName, increase, type Scrape, valueOf } from '../../etcd/metrics/scrape';
import { type Check, seen, type Verdict } from './check';
import { eachScrape, type Scrapes } from './scrapes';

/** Fewer failed calls than this are no pattern: any election or restart fails some. */
const MIN_FAILED = 10;

function levelOf(value: number, limits: Limits): Level {
  const kind = exceeded(value, limits);
  return kind === null ? 'ok' : kind === 'critical' ? 'critical' : 'warning';
}

/** `spanMs` is null for a percentile since the member started. */
function latency(member: string, found: Quantile, limits: Limits, spanMs: number | null): Evidence {
  const { value, samples: count } = found;
  const kind = exceeded(value, limits);
  const figures = { member, ms: value * 1000, count, ...(spanMs !== null && { spanMs }) };
  if (kind === null) return seen('ok', spanMs === null ? 'latencySinceStart' : 'latency', figures);
  const otherMs = (limits[kind] ?? 0) * 1000;
  // It may be about a slow minute long ago, so only an alert counts.
  if (kind === 'advised' && spanMs === null)
    return seen('ok', 'overAdvisedSinceStart', { ...figures, otherMs });
  return seen(levelOf(value, limits), spanMs === null ? 'overLimitSinceStart' : 'overLimit', {
    ...figures,
    otherMs,
  });
}

/** Judges the recent percentile. Where that has too few samples, it judges the one since the member started. */
function percentile(
  { member, latest, recent }: Scrapes,
  limits: Limits,
  minSamples: number,
  since: (earlier: Scrape | null) => Quantile | null | undefined,
): Verdict {
  const now = recent && since(recent);
  if (recent && now && now.samples >= minSamples)
    return [latency(member, now, limits, latest.at - recent.at)];
  const ever = since(null);
  if (!ever || ever.samples < minSamples) return 'fewSamples';
  return [latency(member, ever, limits, null)];
}

function disk(name: HistogramName, limits: Limits): Check {
  return (facts) =>
    eachScrape(facts, (scrapes) =>
      percentile(scrapes, limits, MIN_SAMPLES.disk, (earlier) =>
        quantile(0.99, earlier, scrapes.latest, name),
      ),
    );
}

export const logSync = disk('etcd_disk_wal_fsync_duration_seconds', LIMITS.logSync);
export const commit = disk('etcd_disk_backend_commit_duration_seconds', LIMITS.commit);

export const roundTrip: Check = (facts) => {
  if (facts.cluster.health.total === 1 && facts.cluster.health.up === 1) return 'oneMember';
  return eachScrape(facts, (scrapes) =>
    percentile(scrapes, LIMITS.peerRoundTrip, MIN_SAMPLES.peer, (earlier) =>
      peerRoundTrips(earlier, scrapes.latest).find(({ samples }) => samples >= MIN_SAMPLES.peer),
    ),
  );
};

export const slowCalls: Check = (facts) =>
  eachScrape(facts, ({ member, latest, recent }) => {
    const name = 'grpc_server_handling_seconds';
    if (!latest.samples.has(`${name}_bucket`)) return 'basicMetrics';
    const counts = (labels: Labels) =>
      labels['grpc_type'] === 'unary' && labels['grpc_method'] !== 'Defragment';
    const found = recent && quantile(0.99, recent, latest, name, counts);
    if (!recent || !found || found.samples < MIN_SAMPLES.calls) return 'fewSamples';
    return [latency(member, found, LIMITS.unaryCall, latest.at - recent.at)];
  });

export const failedCalls: Check = (facts) =>
  eachScrape(facts, ({ member, latest, recent }) => {
    const calls = recent && callsBetween(recent, latest);
    if (!recent || !calls || calls.all < MIN_SAMPLES.calls) return 'fewSamples';
    const { failed: count, all: total } = calls;
    const level = levelOf(count / total, LIMITS.failedCalls);
    const figures = { member, count, total, spanMs: latest.at - recent.at };
    return [
      level !== 'ok' && count < MIN_FAILED
        ? seen('ok', 'fewFailedCalls', figures)
        : seen(level, 'failedCalls', figures),
    ];
  });

export const failedProposals: Check = (facts) =>
  eachScrape(facts, ({ member, latest, recent }) => {
    const count = recent && increase(recent, latest, 'etcd_server_proposals_failed_total');
    if (!recent || count === null) return 'tooShort';
    const spanMs = latest.at - recent.at;
    const level = levelOf(count / (spanMs / 1000), LIMITS.failedProposals);
    return [seen(level, 'failedProposals', { member, count, spanMs })];
  });

/** A watch from a past revision counts as slow until it has caught up, so two scrapes must show one. */
export const slowWatchers: Check = (facts) =>
  eachScrape(facts, ({ member, latest, earlier }) => {
    const slowAt = (scrape: Scrape) => valueOf(scrape, 'etcd_debugging_mvcc_slow_watcher_total');
    const count = slowAt(latest);
    if (count === null) return 'notReported';
    const lasts = count > 0 && (slowAt(earlier.at(-1) ?? latest) ?? 0) > 0;
    if (count > 0 && !lasts) return [seen('ok', 'catchingUp', { member, count })];
    return [seen(lasts ? 'warning' : 'ok', 'slowWatchers', { member, count })];
  });

export const openFiles: Check = (facts) =>
  eachScrape(facts, ({ member, latest }) => {
    const [count, total] = [valueOf(latest, 'os_fd_used'), valueOf(latest, 'os_fd_limit')];
    // etcd counts them only on Linux.
    if (!count || !total) return 'notReported';
    return [seen(levelOf(count / total, LIMITS.fileDescriptors), 'openFiles', { member, count, total })];
  });
