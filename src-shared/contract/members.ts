import * as v from 'valibot';
import { compareMinors } from '../etcd/versions';
import { decimal } from './base/numbers';
import { live, procedure, writing } from './base/procedures';
import { connectionRef } from './base/connection-ref';
import { clusterId } from './base/read-from';
import { failureValue } from './base/failures';
import { health, leader } from './health';
import { hexId, membership } from './membership';

/**
 * The status that one member reports (`Maintenance.Status`, asked of that member only). null means "this server is
 * too old to tell", never "zero".
 */
export const memberStatus = v.object({
  clusterId: hexId,
  memberId: hexId,
  version: v.string(),
  /** Since etcd 3.6. */
  storageVersion: v.nullable(v.string()),
  /** Bytes allocated. */
  dbSize: v.nullable(v.number()),
  /** Bytes in use; since etcd 3.4. */
  dbSizeInUse: v.nullable(v.number()),
  /** Bytes; since etcd 3.6. Negative: its quota is switched off. */
  dbSizeQuota: v.nullable(v.number()),
  /** The leader that this member follows; null when it knows none. */
  leader: v.nullable(hexId),
  isLearner: v.boolean(),
  raftTerm: v.nullable(decimal),
  raftIndex: v.nullable(decimal),
  raftAppliedIndex: v.nullable(decimal),
  /** The revision of this member's store (from the response header). */
  revision: v.nullable(decimal),
  errors: v.array(v.string()),
  /** Since etcd 3.6. */
  downgrade: v.nullable(v.object({ enabled: v.boolean(), target: v.string() })),
});
export type MemberStatus = v.InferOutput<typeof memberStatus>;

const alarmKind = v.picklist(['nospace', 'corrupt']);

export const memberRow = v.object({
  endpoint: v.string(),
  /** The member's name from the member list, or the name of our node if it never answered. */
  name: v.string(),
  /** The last status; null when it never answered. It stays when a later call fails: see `failure`. */
  status: v.nullable(memberStatus),
  /** Why the latest call failed; null when it succeeded. */
  failure: v.nullable(failureValue),
  /** Round trip of the latest successful call, in milliseconds. */
  roundTripMs: v.nullable(v.number()),
  /** When the status was read, ISO 8601; null for never. */
  at: v.nullable(v.string()),
  /**
   * Set from when the member hides its status until it reports one again. It may be far ahead of `status`, also after
   * it has stopped.
   */
  hidStatus: v.optional(v.literal(true)),
  /** What a member reveals while it hides its status. */
  hidden: v.optional(
    v.object({
      /** The worst alarm. Which member raised it is not known. */
      alarm: v.optional(alarmKind),
      /** Whether it knows a leader; null when it does not tell. */
      hasLeader: v.nullable(v.boolean()),
      /** Its ID, if it has told it. */
      memberId: v.optional(hexId),
    }),
  ),
  /** Set when the member list lacks the member of `status`, if that is silent or a learner. Such a learner goes on naming its last leader. */
  isUnlisted: v.optional(v.literal(true)),
  /** Set while the member answers, but is behind its leader and has made no progress for 5 s. */
  isStalled: v.optional(v.literal(true)),
});
export type MemberRow = v.InferOutput<typeof memberRow>;

/**
 * Whether the member answers but hides its status. With authentication on, etcd shows it only to users (since
 * 3.5), and etcd 3.5, from 3.5.28 on, only to those with the role root. Such a member serves everything else that the user
 * may do. Without a leader, nobody can sign in to see it.
 */
export function keepsStatus({ failure }: Pick<MemberRow, 'failure'>): boolean {
  const code = failure?.code;
  return code === 'PERMISSION_DENIED' || code === 'AUTH_REQUIRED' || code === 'NO_LEADER';
}

/** Whether members hide their status, and may have a leader. */
export function mayHideLeader(rows: readonly MemberRow[]): boolean {
  const told = rows.filter(keepsStatus).map(({ hidden }) => hidden?.hasLeader);
  return told.length > 0 && (told.includes(true) || !told.includes(false));
}

/** Whether only learners have ever told their status. A learner names its last leader for ever, so nobody knows who leads. */
export function knowsOnlyLearners(rows: readonly MemberRow[]): boolean {
  const known = rows.flatMap(({ status }) => status ?? []);
  return known.length > 0 && known.every(({ isLearner }) => isLearner);
}

/** An alarm that is raised: until it is disarmed, etcd refuses writes (`nospace`) or all requests (`corrupt`). */
export const alarm = v.object({ memberId: hexId, kind: alarmKind });
export type Alarm = v.InferOutput<typeof alarm>;

/** etcd's text for it, such as `memberID:10276657743932975437 alarm:NOSPACE `; from 3.7 on with one space or two. */
const ALARM = /(?:memberID:(\d+)\s+|^)alarm:(NOSPACE|CORRUPT)/;

/** Whether a downgrade is enabled, and the member does not run its target yet. */
export function awaitsDowngrade({ version, downgrade }: MemberStatus): boolean {
  return downgrade?.enabled === true && compareMinors(version, downgrade.target) > 0;
}

/** The member of an alarm when etcd cannot tell whose data is wrong, as when no majority agrees. Its text then has no ID. */
export const NO_MEMBER = '0';

/** The alarm that an error in a member's status reports; null for another error. */
export function alarmIn(error: string): Alarm | null {
  const [, memberId = NO_MEMBER, kind] = ALARM.exec(error) ?? [];
  if (kind === undefined || BigInt(memberId) >= 2n ** 64n) return null;
  return { memberId: BigInt(memberId).toString(16), kind: kind === 'NOSPACE' ? 'nospace' : 'corrupt' };
}

/** The alarms that are raised, each once. Alarms go through Raft, so a member that is behind may still report one that has ended. */
export function raisedAlarms(statuses: readonly MemberStatus[]): readonly Alarm[] {
  const isBehind = ({ clusterId, raftAppliedIndex: own }: MemberStatus) =>
    own !== null &&
    statuses.some(
      (other) => other.clusterId === clusterId && BigInt(other.raftAppliedIndex ?? 0) > BigInt(own),
    );
  const errors = statuses.flatMap((status) => (isBehind(status) ? [] : status.errors));
  const alarms = errors.flatMap((error) => alarmIn(error) ?? []);
  return [...new Map(alarms.map((each) => [`${each.kind} ${each.memberId}`, each])).values()];
}

/** The first answer of each member: several endpoints can lead to one. */
export function onePerMember<T extends Pick<MemberStatus, 'memberId'>>(answers: readonly T[]): T[] {
  return answers.filter(({ memberId }, at) => answers.findIndex((each) => each.memberId === memberId) === at);
}

const listedMember = v.object({
  memberId: hexId,
  /** Empty until the member first starts. Several members can have the same name. */
  name: v.string(),
  isLearner: v.boolean(),
  peerUrls: v.array(v.string()),
  /** As it advertises them; none until it first starts. */
  clientUrls: v.array(v.string()),
  /** The name of the local node that runs it; null when it runs elsewhere. */
  node: v.nullable(v.string()),
});
export type ListedMember = v.InferOutput<typeof listedMember>;

export const membersState = v.object({
  rows: v.array(memberRow),
  /**
   * The leader named in the highest term by members that show their status now. null when there is none, it does not
   * answer itself (so it may lead no more), or the endpoints lead to different clusters. Where no member shows its status,
   * only the logs of a local cluster tell it.
   */
  leader: v.nullable(leader),
  /** The different clusters that the endpoints lead to; null as long as there is no sign of more than one. */
  clusters: v.nullable(v.array(v.object({ clusterId: hexId, endpoints: v.array(v.string()) }))),
  /** The cluster's own member list, including members that no endpoint leads to. null until a member has sent it. */
  list: v.nullable(v.array(listedMember)),
  /** Whether the latest member list came from etcd's gRPC proxy, which passes each call to any member. */
  isProxied: v.boolean(),
});
export type MembersState = v.InferOutput<typeof membersState>;

/** The members' answers, and the health that follows from them. */
const membersReport = v.object({ ...membersState.entries, health });
export type MembersReport = v.InferOutput<typeof membersReport>;

/** The listed members that vote; null while the list is not known. */
export function votersOf(state: MembersState | null): readonly ListedMember[] | null {
  return state?.list?.filter(({ isLearner }) => !isLearner) ?? null;
}

/** The listed members of a local cluster that none of its nodes runs. */
export function outsideOf(state: MembersState | null): readonly ListedMember[] {
  return state?.list?.filter(({ node }) => node === null) ?? [];
}

/** The few facts of a cluster that a list shows. */
const glance = v.object({
  ...v.pick(health, ['up', 'total', 'unasked', 'isWhole', 'isLeaderHidden', 'outage', 'answering']).entries,
  /** The leader's name. */
  leader: v.nullable(v.string()),
  /** Whether the endpoints lead to different clusters. */
  isDivided: v.boolean(),
  /** Sorted. There are several during a rolling upgrade. */
  versions: v.array(v.string()),
  /** The largest database of a member that answers. Bytes. */
  dbSize: v.nullable(v.number()),
  alarms: v.array(alarmKind),
});
export type Glance = v.InferOutput<typeof glance>;

/** `glance` is null when the connection cannot be used at all, as with a missing certificate. */
const overview = v.array(v.object({ connection: connectionRef, glance: v.nullable(glance) }));
export type Overview = v.InferOutput<typeof overview>;

/** A write that was not sent yet, because its cluster has no leader. */
const heldWrite = v.object({
  id: v.string(),
  /** The `sender` header of the call that it ends with; null when it belongs to no call, as in a job. */
  sender: v.nullable(v.string()),
});
export const heldWrites = v.array(v.object({ connection: connectionRef, writes: v.array(heldWrite) }));
export type HeldWrites = v.InferOutput<typeof heldWrites>;

export const members = {
  /** The writes of all connections that wait for a leader. */
  held: live(v.object({}), heldWrites),
  /** Ends an alarm. `clusterId` names the cluster that raised it; OTHER_CLUSTER when another one would get the call. */
  disarm: writing(v.object({ connection: connectionRef, clusterId, alarm }), (input) => ({
    action: 'disarm',
    to: input.connection,
    subject: input.alarm.kind.toUpperCase(),
  })).output(v.void()),
  /** Cancels those writes if they still wait: each fails with NOT_SENT. */
  cancelHeld: procedure
    .input(v.object({ connection: connectionRef, ids: v.array(v.string()) }))
    .output(v.void()),
  watch: live(v.object({ connection: connectionRef }), membersReport),
  /**
   * All connections at a glance. While the stream lasts, each remote cluster is asked every 10 s, and one that does not answer
   * every 30 s. A connection is missing until it has been asked.
   */
  overview: live(v.object({}), overview),
  ...membership,
  /** Asks every member now. A remote cluster is asked for its member list, too. */
  refresh: procedure.input(v.object({ connection: connectionRef })).output(v.void()),
};

/** etcd's default quota. Bytes; see `etcd --help`. */
export const DEFAULT_QUOTA = 2 * 1024 ** 3;

/** The endpoints that lead to more than one of the clusters, as through a load balancer. */
export function mixedEndpoints(clusters: NonNullable<MembersState['clusters']>): readonly string[] {
  const all = clusters.flatMap(({ endpoints }) => endpoints);
  return all.filter((endpoint, at) => all.indexOf(endpoint) < at);
}

/** The endpoints to give to another client: it picks one at random, and a learner refuses most calls. All of them if no other is left. */
export function withoutLearners(endpoints: readonly string[], rows: readonly MemberRow[]): readonly string[] {
  const voters = endpoints.filter(
    (each) => !rows.find(({ endpoint }) => endpoint === each)?.status?.isLearner,
  );
  return voters.length > 0 ? voters : endpoints;
}
