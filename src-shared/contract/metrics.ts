import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { live } from './base/procedures';
import { moment } from './moments';

/** Why a member has no metrics. */
export const metricsProblem = v.variant('kind', [
  v.object({ kind: v.literal('failed'), address: v.string(), failure: failureValue }),
  /** The address answered with this HTTP status. */
  v.object({ kind: v.literal('status'), address: v.string(), status: v.number() }),
  /** The address answered, but not with the metrics of an etcd member. */
  v.object({ kind: v.literal('not-metrics'), address: v.string() }),
  /** The address answered with the metrics of another member. */
  v.object({ kind: v.literal('other-member'), address: v.string() }),
  /** Neither an endpoint nor a metrics address of the connection leads to it. */
  v.object({ kind: v.literal('no-address') }),
  /** It is a local node that does not run. */
  v.object({ kind: v.literal('stopped') }),
  /** The endpoints lead to different clusters. */
  v.object({ kind: v.literal('divided') }),
]);
export type MetricsProblem = v.InferOutput<typeof metricsProblem>;

/** Milliseconds. */
export const METRICS_TIMES = {
  /** How far back the history goes. */
  history: 60 * 60_000,
  /** How far back a verdict looks, at most. */
  verdict: 5 * 60_000,
  /** Between two scrapes, while charts are shown and while they are not. */
  shown: 5000,
  hidden: 30_000,
} as const;

/**
 * The figures of one point. Latencies are the 99th percentile since the point before, in seconds; the round trip is that to
 * the slowest peer. Proposals and requests are per second, sizes in bytes, and CPU in cores.
 */
export const FIGURES = [
  'logSync',
  'commit',
  'peerRoundTrip',
  'proposals',
  'failedProposals',
  'requests',
  'failedRequests',
  'watchers',
  'slowWatchers',
  'size',
  'sizeInUse',
  'memory',
  'cpu',
] as const;
export type Figure = (typeof FIGURES)[number];

export const CHARTS = [
  'logSync',
  'commit',
  'peerRoundTrip',
  'proposals',
  'requests',
  'watchers',
  'size',
  'memory',
  'cpu',
] as const;
export type ChartName = (typeof CHARTS)[number];

const verdict = v.variant('kind', [
  /** No member reports the figure. */
  v.object({ kind: v.literal('unreported') }),
  /** The cluster has one member. */
  v.object({ kind: v.literal('no-peers') }),
  /** `samples` is the most that a member has. */
  v.object({ kind: v.literal('few'), samples: v.number(), needed: v.number() }),
  /**
   * The member with the highest value. That is a latency, the failed proposals per second, the share of failed requests, the slow
   * watchers, the share of the quota, the memory or the CPU.
   */
  v.object({
    kind: v.literal('judged'),
    member: v.string(),
    value: v.number(),
    /** Whether the true value lies above the histogram's last bound, which `value` is. */
    isAbove: v.boolean(),
    level: v.picklist(['ok', 'advised', 'warning', 'critical']),
    /** The limit that it is above, or else the lowest; null when there is none. */
    limit: v.nullable(v.number()),
    /** The members without metrics, or with too few samples. */
    unjudged: v.array(v.string()),
  }),
]);
export type Verdict = v.InferOutput<typeof verdict>;

/** `at` is in milliseconds since 1970. In a remote cluster, an election has the time of the first scrape after it. */
const mark = v.variant('kind', [
  v.object({ kind: v.literal('election'), at: v.number(), node: v.string() }),
  v.object({ kind: v.literal('fault'), at: v.number(), node: v.string(), what: moment.entries.what }),
]);
export type MetricsMark = v.InferOutput<typeof mark>;

const chartedMember = v.object({
  /** Its ID; its endpoint while that is not known. */
  key: v.string(),
  name: v.string(),
  problem: v.nullable(metricsProblem),
  /** Bytes; null when it is unknown or switched off. */
  quota: v.nullable(v.number()),
  /** 32-bit floats: the `FIGURES` for each of `times` in turn. NaN is a gap. */
  points: bytes,
});
export type ChartedMember = v.InferOutput<typeof chartedMember>;

const metricsState = v.object({
  /** Milliseconds since 1970, ascending. Empty until the first scrape. */
  times: v.array(v.number()),
  members: v.array(chartedMember),
  verdicts: v.array(v.object({ chart: v.picklist(CHARTS), verdict })),
  /** Oldest first. */
  marks: v.array(mark),
  /** Why the connection cannot be used at all, as with a missing certificate. */
  failure: v.nullable(failureValue),
});
export type MetricsState = v.InferOutput<typeof metricsState>;

const ofConnection = v.object({ connection: connectionRef });

export const metrics = {
  /** Records the history of a connection at the slow pace while the stream lasts. Sends one null. */
  record: live(ofConnection, v.null()),
  /** The history with its verdicts. The members are scraped at the fast pace while the stream lasts. */
  watch: live(ofConnection, metricsState),
};
