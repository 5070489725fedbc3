import * as v from 'valibot';
import { languages } from '../language';
import { live, procedure } from './base/procedures';
import { yamlProblem } from './base/yaml-problem';
import { databaseTasks, drillScript, drillSize, expectation, nodeVerbs } from './drill-script';
import type { Cluster } from './local';
import { failureValue } from './base/failures';
import { count, duration } from './moments';
import { exitStatus, programOrder, programOutput, programReport } from './program-drills';
import { verdict } from './workload';

/** Characters of a drill's YAML, at most. */
export const MAX_DRILL_LENGTH = 32_000;

/** `script` is null when there are problems. */
const reading = v.object({ script: v.nullable(drillScript), problems: v.array(yamlProblem) });
export type DrillReading = v.InferOutput<typeof reading>;

export const drillGroups = ['own', 'crashes', 'network', 'storage', 'clients'] as const;
export type DrillGroup = (typeof drillGroups)[number];

/** How a run ended. It is also stored: see `FileFormat` before you change it. */
export const drillResult = v.object({
  summary: v.picklist(['held', 'unexpected', 'broken', 'undecided']),
  /** When the run began. ISO 8601. */
  at: v.pipe(v.string(), v.isoTimestamp()),
  nodes: count,
  etcd: v.string(),
});
export type DrillResult = v.InferOutput<typeof drillResult>;

/** `path` is null for a drill that is built in. */
const listed = v.object({
  id: v.string(),
  title: v.string(),
  yaml: v.string(),
  path: v.nullable(v.string()),
  group: v.picklist(drillGroups),
  /** About how long it takes when it runs by itself; null when it has a mistake. */
  seconds: v.nullable(count),
  /** null when it has not reached a report since its steps or settings changed. */
  last: v.nullable(drillResult),
  /** Why its file cannot be read. `yaml` is empty then. */
  failure: v.optional(failureValue),
});
export type ListedDrill = v.InferOutput<typeof listed>;

/** What a step did or found. */
const note = v.variant('kind', [
  v.object({ kind: v.literal('did'), verb: v.picklist(nodeVerbs), nodes: v.array(v.string()) }),
  /** What was done to the cluster as a whole. */
  v.object({ kind: v.literal('done'), task: v.picklist(['split', 'heal', 'write', ...databaseTasks]) }),
  v.object({ kind: v.literal('expected'), what: expectation, isMet: v.boolean() }),
  /** Which kinds of read a node answered while this many nodes ran. */
  v.object({
    kind: v.literal('read'),
    node: v.string(),
    running: count,
    linearizable: v.boolean(),
    serializable: v.boolean(),
  }),
]);
export type DrillNote = v.InferOutput<typeof note>;

export const promises = ['script', 'kept', 'order', 'search', 'watch', 'lease', 'lock'] as const;
export const failoverFigures = ['detect', 'elect', 'firstWrite', 'outage'] as const;
export const operationFigures = ['tried', 'acknowledged', 'failed', 'unknown', 'lost'] as const;

const report = v.object({
  /** `held` only when every promise held. */
  outcome: verdict.entries.outcome,
  promises: v.object(v.entriesFromList(promises, verdict)),
  /** Microseconds since the old leader was lost; `outage` is the longest time without an acknowledged write. */
  failovers: v.array(
    v.object({
      from: v.string(),
      to: v.string(),
      ...v.entriesFromList(failoverFigures, v.nullable(duration)),
    }),
  ),
  /** `unknown` are those of the failed writes that may have happened; `lost` are keys without their last acknowledged write. */
  operations: v.object(v.entriesFromList(operationFigures, v.nullable(count))),
});
export type DrillReport = v.InferOutput<typeof report>;

/** A report in one word. A drill that departed from its script does not count against etcd. */
export function summaryOf({ outcome, promises: verdicts }: DrillReport): DrillResult['summary'] {
  const broken = promises.filter((name) => verdicts[name].outcome === 'broken');
  return broken.join() === 'script' ? 'unexpected' : outcome;
}

const drillRun = v.object({
  title: v.string(),
  nodes: count,
  /** ISO 8601. */
  startedAt: v.string(),
  /** Set when the user's program takes the place of the workload. `command` is null when a client runs the program. */
  program: v.optional(v.object({ command: v.nullable(v.string()) })),
  /** The drill's own cluster, its name and its etcd version; null until the cluster exists. */
  cluster: v.nullable(v.object({ id: v.string(), name: v.string(), etcd: v.string() })),
  steps: v.array(v.object({ title: v.string(), say: v.string(), notes: v.array(note) })),
  /** The index of the latest step that has begun. */
  step: count,
  /** The page that the presenter and the audience see: `latestPage`, or the index of an earlier step. */
  page: count,
  /** What the latest step expects and has not seen yet. */
  awaits: v.nullable(expectation),
  phase: v.variant('kind', [
    /** `connecting`: the cluster is ready, and the drill waits for the user's program. */
    v.object({ kind: v.picklist(['preparing', 'connecting', 'acting', 'waiting', 'checking']) }),
    v.object({ kind: v.literal('ended'), report }),
    /** How a drill of the user's program ends. */
    v.object({ kind: v.literal('judged'), report: programReport }),
    /** `failure` is null for an error in Quorate. */
    v.object({ kind: v.literal('failed'), failure: v.nullable(failureValue) }),
  ]),
});
export type DrillRun = v.InferOutput<typeof drillRun>;

/** Each step has a page, and the page after the last step that was taken is the result. */
export function latestPage({ step, phase }: DrillRun): number {
  return step + Number(phase.kind === 'checking' || isOver(phase));
}

export function isOver({ kind }: DrillRun['phase']): boolean {
  return kind === 'ended' || kind === 'judged' || kind === 'failed';
}

export const reportFormats = ['md', 'json', 'html', 'junit'] as const;
export type ReportFormat = (typeof reportFormats)[number];

const yaml = v.pipe(v.string(), v.maxLength(MAX_DRILL_LENGTH));
const order = v.object({
  /** The listed drill that gets the result, if it does the same as `script`. */
  id: v.optional(v.string()),
  script: drillScript,
  nodes: drillSize,
  /** null for the preferred etcd. */
  etcdPath: v.nullable(v.string()),
  /** Whether each step waits for `next`. */
  isStepwise: v.boolean(),
  /** Drills the user's program instead of a workload. `nodes` is then the least size: a cluster file may ask for more. */
  program: v.optional(programOrder),
});
export type DrillOrder = v.InferOutput<typeof order>;

const language = v.picklist(languages);

export const drills = {
  /** The built-in drills, then the user's own. */
  list: live(v.object({}), v.array(listed)),
  /** Reads the user's files again, and returns what `list` has then. */
  reload: procedure.output(v.array(listed)),
  /** The texts of the built-in drills in a language, by their English. */
  dictionary: procedure.input(v.object({ language })).output(v.record(v.string(), v.string())),
  read: procedure.input(v.object({ yaml })).output(reading),
  /** Saves a copy instead when the drill is built in, or no longer has the text `before`. */
  save: procedure
    .input(v.object({ id: v.string(), before: yaml, yaml }))
    .output(v.object({ id: v.string() })),
  remove: procedure.input(v.object({ id: v.string() })).output(v.void()),
  /** The one drill that runs, or has ended and is not closed. The audience sees no drill of a program. */
  watch: live(v.object({}), v.object({ run: v.nullable(drillRun) })),
  /** Runs a drill on a new cluster. DRILL_OPEN while another is not closed. For a program: DRILL_SEES_NO_CLIENTS, TERMINAL_OFF, and the failures of reading its folder. */
  start: procedure.input(order).output(v.void()),
  /** The latest output of the program that the engine runs for the drill. `isCut`: there was more before it. */
  output: live(v.object({}), programOutput),
  /** Tells the drill that the program of a client has ended. */
  programEnded: procedure.input(v.object({ status: exitStatus })).output(v.void()),
  /** Ends the drill of a program at once, with the verdict `interrupted`. */
  interrupt: procedure.input(v.object({})).output(v.void()),
  /** Goes on after that step, if the drill waits there. */
  next: procedure.input(v.object({ after: count })).output(v.void()),
  /** Shows the page before or after the present one, up to `latestPage`. It takes no step and undoes none. */
  turnPage: procedure.input(v.object({ by: v.picklist([-1, 1]) })).output(v.void()),
  /** Ends the drill, and deletes its `throwawayCluster`. */
  close: procedure.output(v.void()),
  /** The report as the text of a file; null until the drill has ended. */
  report: procedure
    .input(v.object({ format: v.picklist(reportFormats), language: v.optional(language) }))
    .output(v.nullable(v.string())),
};

/** The cluster that goes with a drill. One that the user has renamed or set to keep running stays. */
export function throwawayCluster({ cluster }: DrillRun, clusters: readonly Cluster[]): Cluster | undefined {
  return clusters.find(
    ({ id, name, keepRunning }) => id === cluster?.id && name === cluster.name && !keepRunning,
  );
}
