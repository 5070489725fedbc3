import * as v from 'valibot';
import { failureValue } from './base/failures';
import { live } from './base/procedures';

/** Why a member has no metrics. */
const metricsProblem = v.variant('kind', [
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

export const metricsState = v.object({ since: v.string() });

export const metrics = {
  /** The state of the area. */
  watch: live(v.object({}), metricsState),
};
