import { type ChartName, METRICS_TIMES, type Verdict } from '@shared/contract/metrics';
import { exceeded, LIMITS, type Limits, MIN_SAMPLES } from '@shared/etcd/limits';
import { callsBetween } from '../etcd/metrics/calls';
import { peerRoundTrips, quantile } from '../etcd/metrics/quantiles';
import { type HistogramName, type Scrape, valueOf } from '../etcd/metrics/scrape';
import { quotaOf, rate } from './figures';
import type { MemberMetrics } from './scraper';

interface Measure {
  readonly value: number;
  readonly samples: number;
  readonly isAbove?: boolean;
}

interface Rule {
  /** null when the member does not report it. `earlier` is `latest` itself while there is only one scrape. */
  readonly measure: (earlier: Scrape, latest: Scrape) => Measure | null;
  readonly limits: Limits;
  readonly needed: number;
}

const NO_SAMPLES: Measure = { value: 0, samples: 0 };
const single = (value: number | null) => (value === null ? null : { value, samples: 1 });

const ofDisk = (name: HistogramName, limits: Limits): Rule => ({
  measure: (earlier, latest) => quantile(0.99, earlier, latest, name) ?? NO_SAMPLES,
  limits,
  needed: MIN_SAMPLES.disk,
});

const ofRate = (name: Parameters<typeof rate>[2], limits: Limits): Rule => ({
  measure: (earlier, latest) => (earlier === latest ? NO_SAMPLES : single(rate(earlier, latest, name))),
  limits,
  needed: 1,
});

const ofGauge = (read: (latest: Scrape) => number | null, limits: Limits): Rule => ({
  measure: (_, latest) => single(read(latest)),
  limits,
  needed: 1,
});

const RULES: Readonly<Record<ChartName, Rule>> = {
  logSync: ofDisk('etcd_disk_wal_fsync_duration_seconds', LIMITS.logSync),
  commit: ofDisk('etcd_disk_backend_commit_duration_seconds', LIMITS.commit),
  peerRoundTrip: {
    measure: (earlier, latest) => {
      const trips = peerRoundTrips(earlier, latest);
      return trips.find(({ samples }) => samples >= MIN_SAMPLES.peer) ?? trips[0] ?? NO_SAMPLES;
    },
    limits: LIMITS.peerRoundTrip,
    needed: MIN_SAMPLES.peer,
  },
  proposals: ofRate('etcd_server_proposals_failed_total', LIMITS.failedProposals),
  requests: {
    measure: (earlier, latest) => {
      const calls = callsBetween(earlier, latest);
      return calls?.all ? { value: calls.failed / calls.all, samples: calls.all } : NO_SAMPLES;
    },
    limits: LIMITS.failedCalls,
    needed: MIN_SAMPLES.calls,
  },
  watchers: ofGauge((latest) => valueOf(latest, 'etcd_debugging_mvcc_slow_watcher_total'), { advised: 0 }),
  size: ofGauge((latest) => {
    const [size, quota] = [valueOf(latest, 'etcd_mvcc_db_total_size_in_bytes'), quotaOf(latest)];
    return size === null || quota === null ? null : size / quota;
  }, LIMITS.quota),
  memory: ofGauge((latest) => valueOf(latest, 'process_resident_memory_bytes'), {}),
  cpu: ofRate('process_cpu_seconds_total', {}),
};

/** Judges a chart by its worst member, over the last minutes. */
export function verdictOf(chart: ChartName, members: readonly MemberMetrics[]): Verdict {
  if (chart === 'peerRoundTrip' && members.length === 1) return { kind: 'no-peers' };
  const { measure, limits, needed } = RULES[chart];
  const measured = members.flatMap((member) => {
    const { latest, earlier } = member;
    if (!latest) return [];
    const found = measure(
      earlier.find(({ at }) => latest.at - at <= METRICS_TIMES.verdict) ?? latest,
      latest,
    );
    return found ? [{ ...found, member }] : [];
  });
  if (measured.length === 0) return { kind: 'unreported' };
  const judged = measured
    .filter(({ samples }) => samples >= needed)
    .sort((one, other) => other.value - one.value);
  const [worst] = judged;
  if (!worst) return { kind: 'few', samples: Math.max(...measured.map(({ samples }) => samples)), needed };
  const level = exceeded(worst.value, limits);
  return {
    kind: 'judged',
    member: worst.member.name,
    value: worst.value,
    isAbove: worst.isAbove ?? false,
    level: level ?? 'ok',
    limit: (level ? limits[level] : (limits.advised ?? limits.warning)) ?? null,
    unjudged: members.filter((each) => !judged.some(({ member }) => member === each)).map(({ name }) => name),
  };
}
