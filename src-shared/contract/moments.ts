import * as v from 'valibot';
import { linkFault } from './links';
import { MAX_NODES } from './local';
import { clientEvent, testimony } from './playground';
import { workloadCheck } from './workload';

/* The events of a timeline. Recordings store them unchanged, so a change here needs a new file format. */

/** Microseconds since 1970. */
export const micros = v.pipe(v.number(), v.minValue(0), v.maxValue(Number.MAX_SAFE_INTEGER));
/** A duration in microseconds. */
export const duration = v.pipe(
  v.number(),
  v.minValue(-Number.MAX_SAFE_INTEGER),
  v.maxValue(Number.MAX_SAFE_INTEGER),
);
export const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const term = v.pipe(v.string(), v.digits(), v.maxLength(20));

/** The longest name of a node, in characters. */
export const MAX_NAME_LENGTH = 100;
/** The name of a node, or the ID of a member whose name is not known. */
export const node = v.pipe(v.string(), v.maxLength(MAX_NAME_LENGTH));
/** In place of a node, for what happens to the whole cluster. */
export const CLUSTER = '';

const names = v.pipe(v.array(node), v.maxLength(MAX_NODES));
/** A fault that a local cluster can have. A recording may name anything, and the window writes each name out. */
const fault = v.pipe(
  linkFault,
  v.check((told) => {
    if (told.kind === 'split') return v.is(names, told.groups.flat());
    return v.is(names, told.kind === 'link' ? [told.from, told.to] : [told.node]);
  }),
);

export const raftRole = v.picklist(['follower', 'pre-candidate', 'candidate', 'leader']);
export type RaftRole = v.InferOutput<typeof raftRole>;

/** A node first asks whether it would win; only then does it raise the term and stand for election. */
export const ballot = v.picklist(['pre-vote', 'vote']);
export type Ballot = v.InferOutput<typeof ballot>;

/** Why a node refuses its vote. `unsaid`: its log does not show why. */
export const refusal = v.picklist(['leads', 'hears-leader', 'older-log', 'has-voted', 'unsaid']);
export type Refusal = v.InferOutput<typeof refusal>;

export const ending = v.picklist(['killed', 'stopped', 'crashed', 'exited']);

/** What a node's log says about Raft. `peer` is always the other node that it concerns. */
const raftHappening = v.variant('kind', [
  v.object({ kind: v.literal('became'), role: raftRole, term }),
  /** `former`: the leader that it followed until then, if it was never without one. */
  v.object({ kind: v.literal('follows'), peer: node, term, former: v.optional(node) }),
  v.object({ kind: v.literal('lost'), peer: node, term }),
  /** It led and steps down, because the peer answers in a higher term: that one was away and stood for election alone. */
  v.object({ kind: v.literal('forced'), peer: node, term, peerTerm: v.optional(term) }),
  /** It led and steps down by itself, because it does not hear from a majority. */
  v.object({ kind: v.literal('steps-down') }),
  v.object({ kind: v.literal('asks'), ballot, peer: node, term }),
  v.object({ kind: v.literal('votes'), ballot, peer: node, term, refusal: v.nullable(refusal) }),
  v.object({ kind: v.literal('hears'), ballot, peer: node, term, granted: v.boolean() }),
  v.object({ kind: v.literal('hands-over'), peer: node, term }),
  /** The peer leads, and tells it to stand for election at once. */
  v.object({ kind: v.literal('takes-over'), peer: node, term }),
  v.object({ kind: v.literal('joins'), as: v.picklist(['learner', 'voter']) }),
  v.object({ kind: v.literal('restores-snapshot') }),
]);
export type RaftHappening = v.InferOutput<typeof raftHappening>;

/** What happened to a node, by its own log or, from `ends` on, by what the app did or saw. */
const happening = v.variant('kind', [
  ...raftHappening.options,
  v.object({ kind: v.literal('sends-snapshot'), peer: node }),
  /** Its connection to the peer broke: the only trace of a crash in logs from elsewhere. */
  v.object({ kind: v.literal('disconnects'), peer: node }),
  /** It stands for election and cannot connect to the peer. `isRefused`: nothing listens on the peer's port. */
  v.object({ kind: v.literal('cannot-connect'), peer: node, isRefused: v.boolean() }),
  /** Its process starts. `quietSince`: the last line that it logged before; null when there is none. */
  v.object({ kind: v.literal('starts'), quietSince: v.nullable(micros) }),
  /** Its process is shutting down on request. */
  v.object({ kind: v.literal('stops') }),
  v.object({ kind: v.literal('ends'), how: ending }),
  /** It is no longer a node of the cluster. A new node may get its name. */
  v.object({ kind: v.literal('removed') }),
  /** A remote connection leads to a cluster with another ID. */
  v.object({ kind: v.literal('other-cluster') }),
  /** Its state is unknown from here on. */
  v.object({
    kind: v.literal('unseen'),
    why: v.picklist(['log-ends', 'no-answer', 'no-leader', 'not-asked']),
  }),
  /** Messages pass both ways between it and this many of the `of` other nodes. `isCutOff`: they are no majority. */
  v.object({ kind: v.literal('reaches'), others: count, of: count, isCutOff: v.boolean() }),
  v.object({ kind: v.literal('pauses') }),
  v.object({ kind: v.literal('resumes') }),
  /** It is at least this many entries behind the leader; 0 when it has caught up. */
  v.object({ kind: v.literal('lags'), entries: count }),
  v.object({ kind: v.literal('fault'), fault, isOver: v.boolean() }),
  /** Faults that happen once: the app closes its connections to the peer, or damages its data. */
  v.object({ kind: v.literal('dropped'), peer: node }),
  v.object({ kind: v.literal('damaged'), how: v.picklist(['lose', 'useCopy', 'failDisk']) }),
  v.object({ kind: v.literal('load-starts') }),
  v.object({ kind: v.literal('load-ends'), check: v.nullable(workloadCheck) }),
  /** What a playground's clients saw. `term` is that of the leader whose election they saw. */
  v.object({ kind: v.literal('client'), event: clientEvent }),
  v.object({ kind: v.literal('testimony'), testimony, term }),
]);
export type Happening = v.InferOutput<typeof happening>;

/** The longest log line that a timeline keeps, in characters. No line about Raft is longer. */
export const MAX_TEXT_LENGTH = 2048;
export const logText = v.pipe(v.string(), v.maxLength(MAX_TEXT_LENGTH));

export const moment = v.object({
  /** etcd 3.4 tells only milliseconds. */
  at: micros,
  node,
  what: happening,
  /** The line of etcd's log that says so; null for what the app did or saw. */
  line: v.nullable(logText),
});
export type Moment = v.InferOutput<typeof moment>;

/** How long a sample of a workload is. Microseconds. */
export const SAMPLE = 100_000;

/** Far more than a workload makes in a sample, and few enough that the sum of all samples is exact. */
const operations = v.pipe(count, v.maxValue(1e9));

/** What the clients of a workload saw from `at` on. A failure counts at the time when its operation was due. */
export const clientSample = v.object({
  at: micros,
  writes: operations,
  failed: operations,
  /** The latency of the acknowledged operations; null for none. */
  latency: v.nullable(v.object({ p50: duration, p99: duration })),
});
export type ClientSample = v.InferOutput<typeof clientSample>;

export const period = v.object({ from: micros, to: micros });
export type Period = v.InferOutput<typeof period>;

/** News of a workload: samples that are new or have changed, and times in which writes waited and none was acknowledged. */
export interface ClientNews {
  readonly samples: readonly ClientSample[];
  readonly outages: readonly Period[];
}
