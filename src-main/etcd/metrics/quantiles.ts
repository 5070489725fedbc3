import { parseNumber } from './prometheus';
import { hasRestarted, type HistogramName, type Scrape, type Where } from './scrape';

export interface Quantile {
  /** In the histogram's unit. */
  readonly value: number;
  /** Whether it lies beyond the last bound. `value` is then that bound. */
  readonly isAbove: boolean;
  /** The number of observations behind it. */
  readonly samples: number;
}

/**
 * A quantile, such as 0.99, of what a member observed between two scrapes; without `earlier`, since it started. As in
 * Prometheus' `histogram_quantile`, observations are taken to be spread evenly within their bucket. null when nothing was
 * observed, or the member restarted in between.
 */
export function quantile(
  share: number,
  earlier: Scrape | null,
  later: Scrape,
  name: HistogramName,
  where: Where = () => true,
): Quantile | null {
  if (earlier && hasRestarted(earlier, later)) return null;
  const before = earlier && bucketsOf(earlier, name, where);
  const buckets = [...bucketsOf(later, name, where)]
    .map(([bound, count]) => ({ bound, count: count - (before?.get(bound) ?? 0) }))
    .sort((one, other) => one.bound - other.bound);
  const samples = buckets.at(-1)?.count ?? 0;
  if (samples === 0 || buckets.some(({ count }) => count < 0)) return null;
  const rank = share * samples;
  let below = { bound: 0, count: 0 };
  for (const bucket of buckets) {
    if (bucket.bound === Infinity) break;
    if (bucket.count >= rank) {
      const part = (rank - below.count) / (bucket.count - below.count);
      return { value: below.bound + (bucket.bound - below.bound) * part, isAbove: false, samples };
    }
    below = bucket;
  }
  return { value: below.bound, isAbove: true, samples };
}

/** The 99th percentile of the round trip to each peer that was measured, slowest first. Peers are named by their IDs in hex. */
export function peerRoundTrips(
  earlier: Scrape | null,
  later: Scrape,
): (Quantile & { readonly peer: string })[] {
  const name = 'etcd_network_peer_round_trip_time_seconds';
  const peers = new Set(later.samples.get(`${name}_bucket`)?.flatMap(({ labels }) => labels['To'] ?? []));
  return [...peers]
    .flatMap((peer) => {
      const found = quantile(0.99, earlier, later, name, (labels) => labels['To'] === peer);
      return found ? [{ ...found, peer }] : [];
    })
    .sort((one, other) => other.value - one.value);
}

/** The number of observations up to each bound. */
function bucketsOf({ samples }: Scrape, name: HistogramName, where: Where): Map<number, number> {
  const buckets = new Map<number, number>();
  for (const { labels, value } of samples.get(`${name}_bucket`) ?? []) {
    const bound = parseNumber(labels['le'] ?? '+Inf');
    if (where(labels)) buckets.set(bound, (buckets.get(bound) ?? 0) + value);
  }
  return buckets;
}
