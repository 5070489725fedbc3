import * as v from 'valibot';
import { count } from './base/numbers';
import { clientFinding } from './client-findings';
import { buildOrder } from './cluster-files';
import { nodeVerbs } from './drill-script';
import { duration } from './moments';

/* A drill of the user's own program. Durations are microseconds. */

export const programOrder = v.variant('kind', [
  /** The engine runs the command in the user's shell. The cluster comes from the folder's cluster file, if it has one. */
  v.object({ kind: v.literal('shell'), command: v.pipe(v.string(), v.nonEmpty()), folder: v.string() }),
  /** The client starts its program once the drill is `connecting`, and calls `programEnded`. */
  v.object({ kind: v.literal('client'), cluster: buildOrder }),
]);
export type ProgramOrder = v.InferOutput<typeof programOrder>;

export const programOutput = v.object({ text: v.string(), isCut: v.boolean() });
export type ProgramOutput = v.InferOutput<typeof programOutput>;

/** As a shell reports it: 128 and the number for a signal. */
export const exitStatus = v.number();

/** Only `survived` passes. From `never-connected` on, the drill could not tell. */
const verdict = v.picklist([
  'survived',
  'ended-early',
  'not-recovered',
  'harmed',
  'never-connected',
  'interrupted',
  'unplanned',
  'tls',
  'not-grpc',
  'unsettled',
  'no-evidence',
]);
export type ProgramVerdict = v.InferOutput<typeof verdict>;

export function outcomeOf(given: ProgramVerdict): 'survived' | 'failed' | 'undecided' {
  if (given === 'survived') return given;
  return ['ended-early', 'not-recovered', 'harmed'].includes(given) ? 'failed' : 'undecided';
}

const faultKind = v.picklist([...nodeVerbs, 'split', 'fill']);
export type FaultKind = v.InferOutput<typeof faultKind>;

/** What the relay saw of the program's calls. */
const calls = v.object({
  /** The members that it connected to. */
  members: v.array(v.string()),
  /** Most calls first. */
  methods: v.array(v.object({ method: v.string(), succeeded: count, failed: count })),
  /** Most first. `status` is gRPC's, or the client `cancelled` the call, or its connection was `lost`. */
  failures: v.array(
    v.object({
      status: v.union([v.number(), v.picklist(['cancelled', 'lost'])]),
      message: v.string(),
      methods: v.array(v.string()),
      count,
    }),
  ),
  /** Calls that came too fast to be counted. */
  skipped: count,
  /** The longest time for which it needed a success and had none. `isOpen`: it lasted until the end. */
  outage: v.nullable(v.object({ duration, isOpen: v.boolean() })),
  faults: v.array(
    v.object({
      kind: faultKind,
      nodes: v.array(v.string()),
      /** Whether the program was using one of these nodes. */
      isTouched: v.boolean(),
      /** The first call that began after the fault and succeeded. */
      success: v.nullable(v.object({ member: v.string(), after: duration })),
    }),
  ),
});
export type ProgramCalls = v.InferOutput<typeof calls>;

export const programReport = v.object({
  verdict,
  /** Set when the program ended before the drill. */
  exitStatus: v.nullable(exitStatus),
  ...calls.entries,
  watches: v.object({ lost: count, resumed: count }),
  /** `pending`: not renewed since their connection broke, but neither run out nor given up for another. */
  leases: v.object({ kept: count, lost: count, pending: count }),
  findings: v.array(clientFinding),
});
export type ProgramReport = v.InferOutput<typeof programReport>;

/** Whether the drill's faults all missed the members that the program used. */
export function wasMissed({ verdict: given, faults }: ProgramReport): boolean {
  return given !== 'interrupted' && faults.length > 0 && faults.every(({ isTouched }) => !isTouched);
}
