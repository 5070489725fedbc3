import * as v from 'valibot';
import { count } from './base/numbers';
import { live, procedure, writing } from './base/procedures';
import { clusterId } from './base/read-from';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';

const within = ({ min, max }: Limit) => v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

interface Limit {
  readonly min: number;
  readonly max: number;
}

/** The bounds of each number in a plan. */
export const workloadLimits = {
  perSecond: { min: 1, max: 2000 },
  readPercent: { min: 0, max: 100 },
  keys: { min: 1, max: 10_000 },
  /** Room for the name that makes each value unique. */
  valueBytes: { min: 32, max: 16_384 },
  clients: { min: 1, max: 100 },
  minutes: { min: 1, max: 60 },
  seed: { min: 0, max: 2 ** 32 - 1 },
} as const satisfies Readonly<Record<string, Limit>>;

/** The keys of every workload begin with this; the workload's ID and a slash follow. */
export const WORKLOAD_PREFIX = 'quorate-workload/';

export const workloadPlan = v.object({
  /** null: as fast as it goes, each client sends its next operation when the last one is answered. */
  perSecond: v.nullable(within(workloadLimits.perSecond)),
  readPercent: within(workloadLimits.readPercent),
  keys: within(workloadLimits.keys),
  valueBytes: within(workloadLimits.valueBytes),
  clients: within(workloadLimits.clients),
  minutes: within(workloadLimits.minutes),
  /** The same plan with the same seed has the same operations. */
  seed: within(workloadLimits.seed),
  /** The members that the clients talk to; null for all. */
  endpoints: v.nullable(v.pipe(v.array(v.string()), v.minLength(1))),
});
export type WorkloadPlan = v.InferOutput<typeof workloadPlan>;

/** How long one step of the timeline is. Milliseconds. */
export const STEP_MS = 250;
/** The number of steps that are reported, including the current one: the last minute. */
export const STEPS = 240;

const latency = v.nullable(v.object({ p50Ms: v.number(), p99Ms: v.number() }));

export const workloadFigures = v.object({
  elapsedMs: v.number(),
  /** Acknowledged in the last whole second. */
  perSecond: count,
  /** For each step of the last minute, oldest first. */
  steps: v.array(v.object({ acknowledged: count, failed: count })),
  /** Of acknowledged operations, from the time when each was due: in the last 10 to 20 seconds, and since the start. */
  latency,
  wholeLatency: latency,
  acknowledged: count,
  failed: count,
  /** The failed writes that may still have taken effect. */
  unknown: count,
  /** By code, most frequent first; `last` is the last one. */
  failures: v.array(v.object({ count, last: failureValue })),
  /** The revision of the last acknowledged write, decimal; null before the first. */
  revision: v.nullable(v.pipe(v.string(), v.digits())),
  /** How long operations have waited without any acknowledgement; 0 when none waits. */
  silentMs: v.number(),
  /** The longest such time since the start. */
  longestSilenceMs: v.number(),
});
export type WorkloadFigures = v.InferOutput<typeof workloadFigures>;

/**
 * Why a workload ended: it was told to, its time is over, it has written as much as it may, or going on makes no sense.
 * `narrow-link`: it sent no operation, because the link cannot carry its plan.
 * `untold-size`: as `size`, with the lower limit for a database of unknown size.
 * `slept`: the computer slept, or the app was paused.
 * `other-history`: the cluster went back to an earlier state, or another cluster answers.
 * `redirected`: its connection has other credentials now, or lacks an endpoint that it used (a local cluster: all of them).
 */
export const workloadEnd = v.variant('kind', [
  v.object({
    kind: v.picklist([
      'stopped',
      'time',
      'size',
      'untold-size',
      'crashed',
      'other-history',
      'redirected',
      'slept',
      'narrow-link',
    ]),
  }),
  v.object({ kind: v.literal('failed'), failure: failureValue }),
]);
export type WorkloadEnd = v.InferOutput<typeof workloadEnd>;

/** The result for one guarantee: how many things were checked, and how many of them were wrong. */
export const verdict = v.object({
  outcome: v.picklist(['held', 'broken', 'undecided']),
  checked: count,
  wrong: count,
});
export type Verdict = v.InferOutput<typeof verdict>;

/** A promise holds only if something was checked, and the check was complete. */
export function verdictOn(checked: number, wrong: number, isComplete = true): Verdict {
  const unbroken = isComplete && checked > 0 ? 'held' : 'undecided';
  return { outcome: wrong > 0 ? 'broken' : unbroken, checked, wrong };
}

/** The thorough check of a drill's workload. */
const audit = v.object(v.entriesFromList(['kept', 'order', 'search', 'watch', 'lease', 'lock'], verdict));
export type Audit = v.InferOutput<typeof audit>;

/** Whether etcd did what it promises, by what the clients were told. */
export const workloadCheck = v.object({
  /** Keys that lack their last acknowledged write at the end; null when that is not known. */
  missing: v.nullable(count),
  /**
   * Acknowledged operations that contradict others, such as a read of an older value; null when there were more than the history
   * has room for.
   */
  wrong: v.nullable(count),
  /**
   * Why the check has no result. `other-clients`: they changed or deleted the workload's keys. `unknown-cause`: keys are missing or
   * reads are wrong, and etcd's history cannot tell whether another client caused that.
   */
  undecided: v.optional(v.picklist(['other-clients', 'unknown-cause'])),
  audit: v.optional(audit),
});
export type WorkloadCheck = v.InferOutput<typeof workloadCheck>;

export const workloadRun = v.object({
  id: v.string(),
  plan: workloadPlan,
  /** ISO 8601. */
  startedAt: v.string(),
  phase: v.variant('kind', [
    v.object({ kind: v.literal('running') }),
    /** The last operations are answered, and then its keys are removed. */
    v.object({ kind: v.literal('ending') }),
    v.object({
      kind: v.literal('ended'),
      why: workloadEnd,
      /** null when it crashed. */
      check: v.nullable(workloadCheck),
      /** Whether its keys are gone. Else etcd removes them itself, within a minute, as long as it has a leader. */
      removed: v.boolean(),
    }),
  ]),
  figures: v.nullable(workloadFigures),
  /** The file with every operation, for a checker to read. */
  history: v.string(),
});
export type WorkloadRun = v.InferOutput<typeof workloadRun>;

const connection = v.object({ connection: connectionRef });

export const workload = {
  /** The connection's workload, the one that runs or the last one; null when there was none. */
  watch: live(connection, v.object({ run: v.nullable(workloadRun) })),
  /** WORKLOAD_RUNNING; READ_ONLY; OTHER_CLUSTER; NOT_FOUND for an unknown endpoint; and as granting a lease fails. */
  start: writing(v.object({ connection: connectionRef, clusterId, plan: workloadPlan }), (input) => ({
    action: 'workload',
    to: input.connection,
  })).output(v.void()),
  /** Resolves when it has ended. */
  stop: procedure.input(connection).output(v.void()),
  /** Forgets the one that has ended. */
  dismiss: procedure.input(connection).output(v.void()),
};
