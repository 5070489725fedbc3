/**
 * What etcd's authors consider too much. `advised` is from etcd's FAQ; `warning` and `critical` are the alerts of etcd's
 * mixin for Prometheus.
 */
export interface Limits {
  readonly advised?: number;
  readonly warning?: number;
  readonly critical?: number;
}
export type LimitKind = keyof Limits;

export const LIMITS = {
  /** The 99th percentile of a sync of the write-ahead log. Seconds. */
  logSync: { advised: 0.01, warning: 0.5, critical: 1 },
  /** The 99th percentile of a commit to the database file. Seconds. */
  commit: { advised: 0.025, warning: 0.25 },
  /** The 99th percentile of the round trip to one peer. Seconds. */
  peerRoundTrip: { warning: 0.15 },
  /** The 99th percentile of unary calls other than Defragment. Seconds. */
  unaryCall: { critical: 0.15 },
  /** The share of calls that end with one of `FAILED_CODES`. */
  failedCalls: { warning: 0.01, critical: 0.05 },
  /** Per second. */
  failedProposals: { warning: 5 },
  /** The database's share of its quota. The warning is that of etcd-diagnosis. */
  quota: { warning: 0.8, critical: 0.95 },
  /** The share of the allowed file descriptors that is in use. etcd logs a warning above it. */
  fileDescriptors: { warning: 0.8 },
} as const satisfies Record<string, Limits>;

/** This many changes of leader in this time are too many. */
export const ELECTION_LIMIT = { count: 4, withinMs: 15 * 60_000 } as const;

/** The gRPC codes that count as the server's failure. */
export const FAILED_CODES: readonly string[] = [
  'Unknown',
  'FailedPrecondition',
  'ResourceExhausted',
  'Internal',
  'Unavailable',
  'DataLoss',
  'DeadlineExceeded',
];

/**
 * With fewer samples, one outlier decides a percentile or a share. etcd measures the round trip to a peer only twice
 * in 30 s, and each sample is an average already.
 */
export const MIN_SAMPLES = { disk: 100, calls: 100, peer: 4 } as const;

/** The worst limit that `value` is above; null when it is within all of them. */
export function exceeded(value: number, limits: Limits): LimitKind | null {
  const worstFirst = ['critical', 'warning', 'advised'] as const;
  return worstFirst.find((kind) => value > (limits[kind] ?? Infinity)) ?? null;
}
