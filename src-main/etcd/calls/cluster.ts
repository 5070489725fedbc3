import { Cluster } from '../gen/cluster_pb';
import { DowngradeRequest_DowngradeAction, Maintenance } from '../gen/maintenance_pb';
import { isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import { MAX_MEMBERS } from '../limits';
import type { EtcdChannel } from '../client/channel';
import type { ChannelCallOptions } from '../client/call-options';

export interface NamedMember {
  readonly ID: bigint;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/**
 * The members as the asked member knows them; a change that has not reached it yet is missing. The member answers
 * from its own state, without a quorum. A member that never started has an empty name. Returns the first hundred
 * members.
 */
export async function memberList(
  channel: EtcdChannel,
  options?: ChannelCallOptions,
): Promise<readonly NamedMember[]> {
  const answer = await channel.unary(Cluster.method.memberList, { linearizable: false }, options);
  const members = answer.members.slice(0, MAX_MEMBERS);
  return members.map(({ ID, name, peerURLs, clientURLs, isLearner }) => ({
    ID,
    name,
    peerUrls: peerURLs,
    clientUrls: clientURLs,
    isLearner,
  }));
}

/** etcd's gRPC proxy lists the proxies in place of the members, without IDs. */
export function isProxy({ ID }: NamedMember): boolean {
  return ID === 0n;
}

/** Without a leader a change would only wait until its deadline: NO_LEADER. */
const changes = { needsLeader: true };

/**
 * Adds a member that receives the log and does not vote yet; returns its ID. Through Raft. Throws MEMBERS_NOT_CONNECTED,
 * TOO_MANY_LEARNERS. Since etcd 3.4.
 */
export async function addLearner(channel: EtcdChannel, peerUrls: readonly string[]): Promise<bigint> {
  const add = () =>
    channel.unary(Cluster.method.memberAdd, { peerURLs: [...peerUrls], isLearner: true }, changes);
  const { member } = await add().catch(async (error: unknown) => {
    if (!isIdSpent(error)) throw error;
    await pause(1000);
    return add();
  });
  return member?.ID ?? 0n;
}

/**
 * Whether etcd refused a new member because it would get the ID of a removed one. etcd derives the ID from the URL and
 * the current second, so this happens when a member with that URL was added and removed within that second.
 */
function isIdSpent(error: unknown): boolean {
  return (
    isFailure(error) && error.value.code === 'ETCD_ERROR' && error.value.data.message === 'member not found'
  );
}

/** Gives a learner a vote. Through Raft. Throws LEARNER_BEHIND, MEMBERS_NOT_CONNECTED. Since etcd 3.4. */
export async function promoteMember(channel: EtcdChannel, ID: bigint): Promise<void> {
  await channel.unary(Cluster.method.memberPromote, { ID }, changes);
}

/** Tells the members where to reach one of them. Through Raft. */
export async function updateMember(
  channel: EtcdChannel,
  ID: bigint,
  peerUrls: readonly string[],
): Promise<void> {
  await channel.unary(Cluster.method.memberUpdate, { ID, peerURLs: [...peerUrls] }, changes);
}

/** Removes a member, whose process then ends by itself. Through Raft. Throws MEMBERS_NOT_CONNECTED. */
export async function removeMember(channel: EtcdChannel, ID: bigint): Promise<void> {
  await channel.unary(Cluster.method.memberRemove, { ID }, changes);
}

/** Makes the asked member, which must be the leader, hand over to another one; returns once that leads. */
export async function moveLeader(channel: EtcdChannel, targetID: bigint): Promise<void> {
  await channel.unary(Maintenance.method.moveLeader, { targetID }, changes);
}

/** Fails with ETCD_ERROR unless the cluster can go down to that minor version, such as `3.5`. Changes nothing. */
export async function validateDowngrade(channel: EtcdChannel, version: string): Promise<void> {
  const action = DowngradeRequest_DowngradeAction.VALIDATE;
  await channel.unary(Maintenance.method.downgrade, { action, version }, changes);
}

/** Makes the members take their data down to that minor version. Through Raft. Of use since etcd 3.6. */
export async function enableDowngrade(channel: EtcdChannel, version: string): Promise<void> {
  const action = DowngradeRequest_DowngradeAction.ENABLE;
  await channel.unary(Maintenance.method.downgrade, { action, version }, changes);
}

/** Ends a downgrade. Through Raft. Throws ETCD_ERROR on 3.5 when none is enabled. Since etcd 3.5. */
export async function cancelDowngrade(channel: EtcdChannel): Promise<void> {
  await channel.unary(
    Maintenance.method.downgrade,
    { action: DowngradeRequest_DowngradeAction.CANCEL },
    changes,
  );
}
