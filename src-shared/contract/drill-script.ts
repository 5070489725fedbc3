import * as v from 'valibot';
import { clusterTuning, defaultTuning, MAX_NODES } from './local';
import { pattern } from './playground';
import { workloadPlan } from './workload';

/* What a drill's YAML may say. docs/reference/drills.md explains each word. */

const between = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const text = (max: number) => v.pipe(v.string(), v.minLength(1), v.maxLength(max));

export const drillSize = between(3, MAX_NODES);

/** `minority` and `majority` have the leader among them; `same` are the nodes of the action before. */
const target = v.picklist([
  'leader',
  'follower',
  'survivor',
  'minority',
  'majority',
  'all',
  'same',
  'n1',
  'n2',
  'n3',
  'n4',
  'n5',
  'n6',
  'n7',
  'n8',
  'n9',
]);
export type Target = v.InferOutput<typeof target>;

export const nodeVerbs = [
  'kill',
  'stop',
  'start',
  'restart',
  'pause',
  'resume',
  'cut-off',
  'flap',
  'fail-disk',
  'replace',
] as const;
export type NodeVerb = (typeof nodeVerbs)[number];

export const expectation = v.picklist([
  'new-leader',
  'no-leader',
  'healthy',
  'writes',
  'no-writes',
  'snapshot',
  'no-space',
  'history-gone',
]);
export type Expectation = v.InferOutput<typeof expectation>;

export const databaseTasks = ['fill', 'compact', 'defragment', 'disarm'] as const;
const databaseTask = v.picklist(databaseTasks);
export type DatabaseTask = v.InferOutput<typeof databaseTask>;

export const drillAction = v.pipe(
  v.partial(
    v.strictObject({
      ...v.entriesFromList(nodeVerbs, target),
      /** The number of groups. */
      split: between(2, 3),
      heal: v.picklist(['all']),
      /** The number of writes. */
      write: between(1, 20_000),
      read: target,
      database: databaseTask,
      expect: expectation,
    }),
  ),
  v.entries(1),
);
export type DrillAction = v.InferOutput<typeof drillAction>;

export const drillStep = v.strictObject({
  title: text(80),
  say: text(400),
  do: v.optional(v.pipe(v.array(drillAction), v.maxLength(20)), []),
  repeat: v.optional(v.union([between(1, 100), v.literal('per-follower')]), 1),
  /** How long it stays afterwards, when the drill runs by itself. */
  seconds: v.optional(between(0, 600), 2),
});
export type DrillStep = v.InferOutput<typeof drillStep>;

const [tuning, plan] = [clusterTuning.entries, workloadPlan.entries];

export const drillCluster = v.strictObject({
  heartbeatMs: v.optional(tuning.heartbeatMs, defaultTuning.heartbeatMs),
  electionMs: v.optional(between(50, 5000), defaultTuning.electionMs),
  /** At most etcd's default, because a drill can come from somebody else. */
  quotaBytes: v.optional(between(0, 2 ** 31), defaultTuning.quotaBytes),
  /** At most the default of etcd 3.5: a node keeps that many entries in memory. */
  snapshotCount: v.optional(v.nullable(between(1, 100_000)), null),
  /** The only flag that a drill may set: others can write files, and drills are passed around. */
  preVote: v.optional(v.boolean()),
});

export const drillWorkload = v.strictObject({
  perSecond: v.optional(plan.perSecond.wrapped, 50),
  readPercent: v.optional(plan.readPercent, 30),
  keys: v.optional(plan.keys, 50),
  /** Each node keeps its latest writes in memory: 16 KiB at the highest rate took 100 MB a second. */
  valueBytes: v.optional(v.pipe(plan.valueBytes, v.maxValue(1024)), 64),
  clients: v.optional(plan.clients, 9),
  seed: v.optional(plan.seed, 1),
});

export const drillScript = v.strictObject({
  title: text(80),
  about: text(400),
  nodes: v.optional(drillSize, 3),
  cluster: v.optional(drillCluster, {}),
  workload: v.optional(drillWorkload, {}),
  playgrounds: v.optional(v.pipe(v.array(pattern), v.maxLength(4)), []),
  steps: v.pipe(v.array(drillStep), v.minLength(1), v.maxLength(50)),
});
export type DrillScript = v.InferOutput<typeof drillScript>;
