import * as v from 'valibot';
import { failureValue } from './base/failures';
import { count, decimal } from './base/numbers';
import { at } from './nodes';

export const leader = v.object({ memberId: v.string(), name: v.string(), term: decimal });
export type Leader = v.InferOutput<typeof leader>;

/**
 * A member's role, by its process and its own answers. `asking`: no answer is known yet. `untold`: it answers, but hides its status
 * from this user. `starting`: its process has not answered yet. `silent`: it should answer and does not. `cutoff`: it believes that
 * it leads, in a term that has ended. `candidate`: it knows no leader. `proxy`: etcd's gRPC proxy, which passes each call to any
 * member. `unlisted`: the cluster does not list the member that last answered there. `unknown`: it is listed, and no endpoint is
 * known to lead to it. `unstarted`: it was added, and has never run.
 */
const nodeRole = v.picklist([
  ...(['leader', 'follower', 'candidate', 'learner', 'cutoff', 'untold', 'proxy'] as const),
  ...(['asking', 'starting', 'silent', 'paused', 'down', 'unlisted', 'unknown', 'unstarted'] as const),
]);
export type NodeRole = v.InferOutput<typeof nodeRole>;

/** Whether a member with this role takes part in the cluster now. */
export function serves(role: NodeRole): boolean {
  return role === 'leader' || role === 'follower' || role === 'learner';
}

/**
 * A local node, or a remote member with all endpoints that lead to it, which may be none. An endpoint that never answered stands for
 * itself, unless a member advertises it.
 */
const memberHealth = v.object({
  /** Unique in its cluster, and stable while the member exists: a local node's name, or a remote member's ID if that is known. */
  id: v.string(),
  name: v.string(),
  /** The endpoint whose row speaks for it. Without one, the first client URL that it advertises, or ''. */
  endpoint: v.string(),
  endpoints: v.array(v.string()),
  role: nodeRole,
  /** null while it does not answer. */
  term: v.nullable(decimal),
  /** How many entries it is behind the leader: 0 while it keeps up, null when that is not known. */
  behind: v.nullable(decimal),
  /** Whether it answered the latest call, and is neither paused nor removed. */
  isUp: v.boolean(),
  /** Whether it has a vote, up or not. A joining node counts only once it has answered as a voter. */
  isVoter: v.boolean(),
  /** Whether it runs, and links that Quorate has cut keep it from a majority. */
  isCutOff: v.boolean(),
});
export type MemberHealth = v.InferOutput<typeof memberHealth>;

/** `none-up`: no voter serves. `lost`: `missing` more must serve. `held`: the cluster tolerates `spare` more failures. */
const quorum = v.object({
  kind: v.picklist(['none-up', 'lost', 'held']),
  voters: count,
  needed: count,
  up: count,
  missing: count,
  spare: count,
  /** Voters that are not known to be up or down. */
  untold: count,
  /** Whether authentication hides the member list, so that there may be more voters. */
  isAssumed: v.boolean(),
});
export type Quorum = v.InferOutput<typeof quorum>;

/**
 * `none`: the members that answer know of no leader. `noneKnown`: the same, but the others are enough to have one. `silent`: they
 * name one that does not answer. `unknown`: no member tells.
 */
const toldVacancy = v.picklist(['none', 'noneKnown', 'silent', 'unknown']);
export type ToldVacancy = v.InferOutput<typeof toldVacancy>;
/** `noQuorum`: too few local nodes are up to elect a leader, or to keep one. */
const vacancy = v.picklist([...toldVacancy.options, 'noQuorum']);
export type Vacancy = v.InferOutput<typeof vacancy>;

/** Why no endpoint can be used: one wants another user or password, one answers with a refusal or nonsense, or none answers. */
const outage = v.picklist(['signIn', 'unusable', 'unreachable']);

/** How and when a node was lost. */
const loss = v.object({
  node: v.string(),
  how: v.picklist(['killed', 'stopped', 'paused', 'crashed', 'cut-off', 'unknown']),
  at,
});
export type Loss = v.InferOutput<typeof loss>;

const election = v.object({
  kind: v.literal('elected'),
  leader: v.string(),
  term: decimal,
  /** From the winner's own log. */
  at,
  /** The previous leader; null for the first election since the cluster started. */
  lost: v.nullable(loss),
  /** The node whose higher term made the previous leader step down. */
  forcedBy: v.nullable(v.string()),
  /** Whether the previous leader gave its place to this one, and stayed. */
  isHandover: v.boolean(),
  /** From the loss to the election; null when that is not known. */
  afterMs: v.nullable(v.number()),
  /** Whether the cluster may have had no quorum meanwhile, so that most of that time was no election. */
  lackedQuorum: v.boolean(),
  /** Whether the previous leader has come back since. */
  isSettled: v.boolean(),
});
export type Election = v.InferOutput<typeof election>;

/** The state of a cluster in one sentence, as data. */
const headline = v.variant('kind', [
  v.object({ kind: v.literal('leads'), leader: v.string(), term: decimal }),
  // Local clusters. `asleep`: the user has stopped or killed all nodes. `waiting`: nodes start, and can elect a leader.
  v.object({ kind: v.picklist(['asleep', 'starting', 'stopping', 'asking', 'waiting']) }),
  /** No node runs, and some have failed. `withoutData` names them if all that is wrong is that their data is gone. */
  v.object({ kind: v.literal('fallen'), withoutData: v.array(v.string()) }),
  /** Enough nodes for a quorum run and do not answer, so one of them may lead. */
  v.object({ kind: v.literal('silent'), count }),
  /** `cause` is the loss that left too few nodes for a quorum, if that is known. */
  v.object({ kind: v.literal('no-leader'), cause: v.nullable(loss) }),
  v.object({ kind: v.literal('electing'), lost: loss }),
  election,
  // Remote clusters. `clusters`: the endpoints lead to different ones. `untold`: the members hide who leads.
  v.object({ kind: v.picklist(['connecting', 'clusters', 'untold', ...outage.options]) }),
  /** The members name a leader by an ID that no member is known to have. */
  v.object({ kind: v.literal('stranger'), id: v.string() }),
  v.object({ kind: v.literal('vacant'), vacancy: toldVacancy }),
]);
export type Headline = v.InferOutput<typeof headline>;

/** Why one step does not bring a lost quorum back. `data`: too few nodes can start. `links`: links are cut, and nodes are missing, too. */
const obstacle = v.variant('kind', [
  v.object({ kind: v.literal('data') }),
  v.object({ kind: v.literal('links'), missing: count }),
]);
export type Obstacle = v.InferOutput<typeof obstacle>;

/** The health of a cluster, local or remote. */
export const health = v.object({
  headline,
  /** It may be none of `members`. A local node that is down or paused leads no more, even while the others still name it. */
  leader: v.nullable(leader),
  /** Whether the members that answer all hide who leads. */
  isLeaderHidden: v.boolean(),
  /** null while a leader has its quorum. */
  vacancy: v.nullable(vacancy),
  quorum,
  obstacle: v.nullable(obstacle),
  /** What a read waits for while those that answer are too few to elect a leader. null during an election, which ends by itself. */
  lostQuorum: v.nullable(failureValue),
  outage: v.nullable(outage),
  /** How many endpoints answer. Several can lead to one member. */
  answering: count,
  members: v.array(memberHealth),
  /** How many of the `total` local nodes, or remote members, are known to be up. */
  up: count,
  total: count,
  /** Members that are not asked: the voters that are no local node, or all that have no endpoint in the connection. */
  unasked: count,
  /** Members that answer, but get nothing from the leader. */
  stalled: count,
  /** Local nodes that cut links keep from the leader. After a one-way cut, they still name it. */
  stranded: count,
  /** Whether all members are asked, are up, and follow a leader, as far as they show it. */
  isWhole: v.boolean(),
});
export type Health = v.InferOutput<typeof health>;
