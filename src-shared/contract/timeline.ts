import * as v from 'valibot';
import { list, live, procedure } from './base/procedures';
import { connectionRef } from './base/connection-ref';
import { logLevel } from './logs';
import { clientSample, count, duration, logText, micros, moment, node, period, term } from './moments';
import { story } from './stories';

/** The most lanes in a timeline. Members that were replaced have their own. */
export const MAX_LANES = 32;
/** The files of one import, together. Bytes. */
export const MAX_IMPORTED = 128 * 2 ** 20;

/** The states of a node, the rarest first. Where several share a pixel, the first is shown. */
export const phases = [
  'down',
  'paused',
  'candidate',
  'pre-candidate',
  'leader',
  'starting',
  'learner',
  'unknown',
  'follower',
] as const;
export type Phase = (typeof phases)[number];

const span = v.object({
  ...period.entries,
  phase: v.picklist(phases),
  term: v.nullable(term),
  isCutOff: v.boolean(),
});
export type Span = v.InferOutput<typeof span>;

const clientBar = v.object({
  ...period.entries,
  writesPerSecond: v.number(),
  failedPerSecond: v.number(),
  /** The worst of its samples. */
  latency: clientSample.entries.latency,
});
export type ClientBar = v.InferOutput<typeof clientBar>;

const picture = v.object({
  lanes: v.array(v.object({ node, spans: v.array(span) })),
  /** Faults, snapshots and lags, as many as have room; and the votes, unless they are too many to tell apart. None has its `line`. */
  marks: v.array(moment),
  /** From the loss of a leader until a node stood for election. */
  silences: v.array(v.object({ ...period.entries, node })),
  /** null when no workload ever ran. */
  clients: v.nullable(v.array(clientBar)),
});
export type Picture = v.InferOutput<typeof picture>;

const time = v.pipe(v.number(), v.finite());
const frame = v.object({
  from: time,
  to: time,
  pixels: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(10_000)),
});
export type Frame = v.InferOutput<typeof frame>;

/** How far a node's clock was ahead of the first node's. */
const clock = v.object({
  node,
  /** null when it exchanged no vote with the others. */
  ahead: v.nullable(duration),
  /** Plus or minus; null when messages of only one direction were logged. */
  error: v.nullable(duration),
  isCorrected: v.boolean(),
});
export type Clock = v.InferOutput<typeof clock>;

/** The first line of a recording's file. */
export const recordingHead = v.object({
  recording: v.pipe(v.string(), v.maxLength(200)),
  origin: v.variant('kind', [
    v.object({ kind: v.literal('local') }),
    v.object({ kind: v.literal('remote') }),
    v.object({
      kind: v.literal('logs'),
      clocks: v.pipe(v.array(clock), v.maxLength(MAX_LANES)),
      /** Lines that are not etcd's, or of no known node. */
      skipped: count,
      /** Lines whose end is missing, as after a pager. */
      cut: v.optional(count, 0),
      /** Whether Raft's lines have no fraction of a second, as in the plain text of etcd 3.4. */
      hasWholeSeconds: v.optional(v.boolean(), false),
      /** How many cluster IDs the logs name. */
      clusters: count,
    }),
  ]),
  ...period.entries,
});
export type RecordingHead = v.InferOutput<typeof recordingHead>;

/** Whether a file that begins with these 40 characters is a recording, of whichever version. */
export function isRecordingStart(start: string): boolean {
  return /^\{"version":\d+,"recording":/.test(start);
}

const recording = v.object({ id: v.string(), path: v.string(), ...recordingHead.entries });
export type Recording = v.InferOutput<typeof recording>;

const source = v.variant('kind', [
  ...connectionRef.options,
  v.object({ kind: v.literal('recording'), id: v.string() }),
]);
export type TimelineSource = v.InferOutput<typeof source>;

/** `after`: since the moment before it; null for the first. */
const momentRow = v.object({ ...moment.entries, after: v.nullable(duration) });
export type MomentRow = v.InferOutput<typeof momentRow>;

/** A line of a node's log; `text` is its message and its fields. */
export const logLine = v.object({ at: micros, node, level: logLevel, text: logText });
export type LogLine = v.InferOutput<typeof logLine>;

const view = v.string();
/** The index of the last row up to a time; 0 where there is none. */
const find = procedure.input(v.object({ view, at: time })).output(v.object({ index: count }));
const ofId = v.object({ id: v.string() });

export const timeline = {
  /** What happened in Raft, in order. Of a remote cluster only what its members' status showed while somebody looked. */
  ...list(source, momentRow),
  find,
  /** What happened between two times, for a picture of that many pixels. Costs pixels, not moments. `view` is one of `open`. */
  picture: procedure.input(v.object({ view, ...frame.entries })).output(picture),
  /** A story by its index, or the last one that began up to a time; the nearest one where there is none. Null without any. */
  story: procedure
    .input(v.object({ view, which: v.union([v.object({ index: count }), v.object({ at: time })]) }))
    .output(v.nullable(v.object({ story, index: count, of: count }))),
  /** All lines of the nodes' logs, in order. Open it again when a node is added. */
  lines: { ...list(source, logLine), find },
  recordings: {
    /** The newest first. */
    watch: live(v.object({}), v.array(recording)),
    /** Saves a connection's timeline, its workloads and its logs as one file in the data folder. */
    save: procedure
      .input(v.object({ connection: connectionRef, name: recordingHead.entries.recording }))
      .output(recording),
    /** Makes a recording of files that `sources.upload` took, and deletes them: one recording, or logs of etcd. IMPORT_REFUSED, NOT_TEXT, RECORDING_DAMAGED, FILE_NEWER. */
    import: procedure
      .input(
        v.object({ files: v.array(v.object({ path: v.string(), name: recordingHead.entries.recording })) }),
      )
      .output(recording),
    remove: procedure.input(ofId).output(v.void()),
  },
};
