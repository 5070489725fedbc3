import * as v from 'valibot';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { procedure, writing } from './base/procedures';
import { clusterId } from './base/read-from';
import type { WriteAction } from './base/writes';

/** A 64-bit ID as etcd prints it: lower-case hex without leading zeros. */
export const hexId = v.pipe(v.string(), v.regex(/^[0-9a-f]+$/));

/** `http://host:port` or `https://host:port`, with an IPv6 host in brackets. */
export const memberUrl = v.pipe(
  v.string(),
  v.regex(/^https?:\/\/(?:\[[0-9a-fA-F:.]+\]|[\w.-]+):\d{1,5}$/),
  v.check((url) => Number(url.slice(url.lastIndexOf(':') + 1)) <= 65_535),
);

/** `--initial-cluster` separates names with `=` and `,`. */
export const memberName = v.pipe(v.string(), v.regex(/^[^\s\p{Cc}=,]{1,253}$/u));

const peerUrls = v.pipe(v.array(memberUrl), v.minLength(1));

/** `clusterId` names the cluster that the user has seen; OTHER_CLUSTER when another one would get the call. */
const ofCluster = { connection: connectionRef, clusterId };
const ofMember = v.object({ ...ofCluster, memberId: hexId });

function onMember(action: WriteAction) {
  return ({ connection, memberId }: v.InferOutput<typeof ofMember>) => ({
    action,
    to: connection,
    subject: memberId,
  });
}

/** What a new member's etcd must be started with, each quoted for a shell. */
const flags = v.array(v.string());

/** A client URL that a member advertises, and what answers there. `other`: another member or cluster. */
const triedAddress = v.object({
  memberId: hexId,
  endpoint: v.string(),
  outcome: v.variant('kind', [
    v.object({ kind: v.picklist(['answers', 'other']) }),
    v.object({ kind: v.literal('failed'), failure: failureValue }),
  ]),
});
export type TriedAddress = v.InferOutput<typeof triedAddress>;

/**
 * The members of a remote cluster; NOT_FOUND for a local one, whose nodes `local` changes. Each change needs a leader, and the role
 * root if authentication is on. It fails with MEMBER_NOT_FOUND, NO_VOTER_ANSWERS, MEMBERS_NOT_CONNECTED or OUTCOME_UNKNOWN, and is
 * never repeated after the last of these.
 */
export const membership = {
  /**
   * Tries the client URLs of the members that no endpoint leads to, through the connection's route. Sends neither a password nor a
   * token, and saves nothing.
   */
  tryAddresses: procedure.input(v.object({ connection: connectionRef })).output(v.array(triedAddress)),
  /** Adds a learner. TOO_MANY_LEARNERS, PEER_URL_TAKEN. */
  add: writing(v.object({ ...ofCluster, name: memberName, peerUrls }), ({ connection, name }) => ({
    action: 'addMember',
    to: connection,
    subject: name,
  })).output(v.object({ memberId: hexId, flags })),
  /** The flags of a member that was added and has not started. etcd does not know its name until then. */
  startFlags: procedure.input(v.object({ ...ofMember.entries, name: memberName })).output(flags),
  /** Gives a learner a vote. LEARNER_BEHIND. */
  promote: writing(ofMember, onMember('promoteMember')).output(v.void()),
  /** Removes a member. A leader first hands over, if it has an endpoint. QUORUM_NEEDS_MEMBER. */
  remove: writing(ofMember, onMember('removeMember')).output(v.void()),
  /** Replaces the URLs at which the others reach a member. PEER_URL_TAKEN, LEARNER_CANNOT_MOVE. */
  update: writing(v.object({ ...ofMember.entries, peerUrls }), onMember('updateMember')).output(v.void()),
  /** Makes the leader hand over to a voter. LEADER_NOT_ASKED. */
  moveLeader: writing(ofMember, onMember('moveLeader')).output(v.void()),
};
