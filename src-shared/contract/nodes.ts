import * as v from 'valibot';
import { failureValue } from './base/failures';

/** Why a process failed or is unhealthy, according to its exit, its log and its status. */
export const trouble = v.picklist([
  'port-taken',
  'data-folder-in-use',
  'data-corrupt',
  /** The system refuses access to its files. */
  'data-refused',
  /** etcd maps its whole quota into memory, and the system refuses that much. */
  'memory-refused',
  /** Its data lacks entries that it had acknowledged, because an older copy replaced it. */
  'data-older',
  /** The data folder of the running process was deleted or replaced. */
  'data-gone',
  'binary-missing',
  'binary-too-old',
  'disk-full',
  /** The disk refused a write. */
  'disk-failed',
  'flag-unknown',
  'already-bootstrapped',
  'removed-from-cluster',
  'version-mismatch',
  /** etcd 3.6 and later refuse data with keys of the v2 API. */
  'v2-keys',
  'downgrade-enabled',
  /** etcd 3.6 panics while it replays the changes of the members. Its database is not affected. */
  'members-unreadable',
  /** Another program has a port that the relay should hold for it. */
  'relay-port-taken',
  'no-answer',
  'no-leader',
  /** It names a leader, but gets no entries from it. */
  'stalled',
  'alarm-nospace',
  'alarm-corrupt',
  'other',
]);
export type Trouble = v.InferOutput<typeof trouble>;

/**
 * How a process ended when no signal is known. `itself`: by itself. `unseen`: it was started by an earlier app, so
 * its exit code is unknown. `missed`: while the app was not running. `given-up`: ended by the app, because it
 * would never serve.
 */
export const exit = v.picklist(['itself', 'unseen', 'missed', 'given-up']);

export const pid = v.number();
/** ISO 8601, UTC. */
export const at = v.string();
/** What happened: `detail` is the log line or etcd's text that shows it, '' where there is none. */
const reason = v.object({ trouble, detail: v.string() });

/** Its data folder was deleted, so it cannot start again. */
const isDataGone = v.optional(v.literal(true));

export const nodeState = v.variant('kind', [
  /** Not running: stopped by the app, or never started. `wasRestarting`: an earlier app was killed in the middle of its restart. */
  v.object({ kind: v.literal('stopped'), isDataGone, wasRestarting: v.optional(v.literal(true)) }),
  v.object({ kind: v.literal('starting'), pid, since: at }),
  v.object({ kind: v.literal('up'), pid, since: at }),
  /** The process lives, but its member does not serve as it should. `failure` says why a member does not answer. */
  v.object({ kind: v.literal('unhealthy'), pid, since: at, reason, failure: v.nullable(failureValue) }),
  /** Stopped by SIGSTOP, which simulates a hung machine. `isLosingData` stands for the trouble `data-gone`. */
  v.object({ kind: v.literal('paused'), pid, since: at, isLosingData: v.optional(v.literal(true)) }),
  v.object({ kind: v.literal('stopping'), pid, since: at }),
  /** Ended. `code` is set for a process that ended by itself; `reason` is null when nothing indicates a problem. */
  v.object({
    kind: v.literal('exited'),
    how: exit,
    code: v.nullable(v.number()),
    at,
    reason: v.nullable(reason),
    isDataGone,
    tail: v.array(v.string()),
  }),
  /** Ended by a signal; `byUs`: by the user's "kill". */
  v.object({
    kind: v.literal('crashed'),
    signal: v.string(),
    byUs: v.boolean(),
    isDataGone,
    at,
    tail: v.array(v.string()),
  }),
  /** Could not be started at all. */
  v.object({ kind: v.literal('failed'), at, failure: failureValue, isDataGone }),
]);
export type NodeState = v.InferOutput<typeof nodeState>;

/** Whether its member answers and follows a leader. That stays true under an alarm. */
export function isServing(state: NodeState): boolean {
  if (state.kind !== 'unhealthy') return state.kind === 'up';
  return isAlarm(state.reason.trouble);
}

/** Whether a trouble is one of etcd's alarms. */
export function isAlarm(why: Trouble): boolean {
  return why === 'alarm-nospace' || why === 'alarm-corrupt';
}

/** The nodes that belong to the cluster. Returns all nodes if every one was removed, so the result is never empty. */
export function withoutRemoved<N extends { readonly isRemoved?: boolean | undefined }>(
  nodes: readonly N[],
): readonly N[] {
  const members = nodes.filter(({ isRemoved }) => !isRemoved);
  return members.length > 0 ? members : nodes;
}

/** The nodes that have a vote, as far as their records know. Removed nodes count when no others are left. */
export function voterNodes(nodes: readonly ClusterNode[]): ClusterNode[] {
  return withoutRemoved(nodes).filter(({ isLearner, joins }) => !isLearner && joins === null);
}

export const clusterNode = v.object({
  name: v.string(),
  clientPort: v.number(),
  peerPort: v.number(),
  clientUrl: v.string(),
  folder: v.string(),
  logFile: v.string(),
  state: nodeState,
  /** An earlier release started its process, so other users can reach it, and no fault can be set, until it restarts. */
  isUnprotected: v.optional(v.literal(true)),
  /** The role that it gets once it has joined and caught up; null when it has that role, or is a founding member. */
  joins: v.nullable(v.picklist(['voter', 'learner'])),
  /** It is still joining, and may not have all the data yet. */
  awaitsData: v.optional(v.literal(true)),
  /** The peer port at which the members still look for it, after it got other ports. */
  movedFrom: v.optional(v.number()),
  /** Whether it last answered as a learner, also in an earlier run of the app. */
  isLearner: v.boolean(),
  /** Whether its member was removed outside Quorate: it said so when it ended, or the others do not list it. */
  isRemoved: v.boolean(),
  /** The user has made its disk fail, so it exits at its next write. */
  diskFails: v.optional(v.literal(true)),
  /** When the copy of its data was made that it can be started with; null without one. */
  copiedAt: v.nullable(at),
  /** Whether an action on it is under way, or it is waiting for its turn to join. */
  busy: v.boolean(),
});
export type ClusterNode = v.InferOutput<typeof clusterNode>;
