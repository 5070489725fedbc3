import type { Health } from '@shared/contract/health';
import type { MemberRow, MembersState, MemberStatus } from '@shared/contract/members';
import { forgetsLearners } from '@shared/etcd/known-bugs';
import { versionsOf } from '@shared/health/glance';
import { healthOf } from '@shared/health/health';
import { listedName } from '@shared/health/members';
import { quorumAfter, standingOf } from '@shared/health/quorum-effect';
import type { EtcdctlCommand } from '../base/etcdctl/recorder';
import { Failure, partsOf } from '../base/failure';
import { waitAtMost } from '../base/live';
import { memberList, type NamedMember } from '../etcd/calls/cluster';
import { status } from '../etcd/calls/maintenance';
import { EtcdChannel } from '../etcd/client/channel';
import { hexId } from '../etcd/ids';
import type { RemoteMembersSource } from './source';
import { CatchingUp } from './changes/catching-up';
import { Proposal } from './changes/proposal';
import { retrying } from './changes/retrying';
import { saveCommit } from './changes/save-index';
import { startFlags } from './changes/start-flags';
import { addStep, moveLeaderStep, promoteStep, removeStep, type Step, updateStep } from './changes/steps';

/** How long a change waits for the members to show it, so that one that hangs does not hold up the answer. Milliseconds. */
const SHOWN_WITHIN_MS = 1000;

export interface RemoteCluster {
  readonly source: RemoteMembersSource;
  /** The cluster that the user has seen; any when undefined. */
  readonly clusterId: string | undefined;
  /** Runs a change, and records its command with its outcome. */
  readonly recorded: <T>(command: EtcdctlCommand, run: () => Promise<T>) => Promise<T>;
}

/** A voter that takes a change, and what is known just before it. */
interface Voter {
  readonly channel: EtcdChannel;
  readonly members: readonly NamedMember[];
  readonly state: MembersState;
  readonly health: Health;
}

/** Changes the members of a cluster that runs elsewhere. It talks only to the connection's own endpoints. For errors see the contract. */
export class RemoteMembership {
  constructor(private readonly cluster: RemoteCluster) {}

  add(name: string, peerUrls: readonly string[]): Promise<{ memberId: string; flags: string[] }> {
    return this.#atVoter(null, async (voter) => {
      refuseTaken(peerUrls, voter.members, null);
      const ID = await this.#take(addStep(name, peerUrls), voter);
      return { memberId: hexId(ID), flags: startFlags({ ID, name, peerUrls }, voter.members) };
    });
  }

  startFlags(memberId: string, name: string): Promise<string[]> {
    return this.#atVoter(null, ({ members }) =>
      Promise.resolve(startFlags({ ...find(memberId, members), name }, members)),
    );
  }

  /** A learner that has an endpoint must show that it receives the log now. For the others, etcd's own check decides. */
  promote(memberId: string): Promise<void> {
    return this.#atVoter(null, async (voter) => {
      const { channel, members, health } = voter;
      const member = find(memberId, members);
      if (!member.isLearner) return;
      const [standing, catchingUp] = [standingOf(memberId, health), new CatchingUp()];
      const behind = () => new Failure('LEARNER_BEHIND', { endpoint: channel.endpoint });
      if (standing === 'down') throw behind();
      const caughtUp = async () => {
        if (!(await catchingUp.isDone(member, channel, () => this.#statusOf(memberId)))) throw behind();
      };
      if (standing === 'up') await retrying(caughtUp, ({ code }) => code === 'LEARNER_BEHIND');
      await this.#take(promoteStep(member.ID), voter);
    });
  }

  async remove(memberId: string): Promise<void> {
    const successor = await this.#atVoter(memberId, ({ members, health, state }) => {
      refuseNeeded(find(memberId, members), members, health);
      const leads = health.members.some(({ id, role }) => id === memberId && role === 'leader');
      const next = voterRows(state).find((row) => row.status.memberId !== memberId);
      return Promise.resolve(leads ? next?.status.memberId : undefined);
    });
    // Otherwise the others miss their leader only after a timeout.
    if (successor !== undefined) await this.moveLeader(successor);
    await this.#atVoter(memberId, (voter) => this.#take(removeStep(find(memberId, voter.members).ID), voter));
  }

  update(memberId: string, peerUrls: readonly string[]): Promise<void> {
    return this.#atVoter(memberId, async (voter) => {
      const { members, state } = voter;
      const member = find(memberId, members);
      refuseTaken(peerUrls, members, member);
      const version = versionsOf(state, false).find(forgetsLearners);
      if (member.isLearner && version !== undefined)
        throw new Failure('LEARNER_CANNOT_MOVE', { member: nameOf(member, members), version });
      await this.#take(updateStep(member.ID, peerUrls), voter);
    });
  }

  moveLeader(memberId: string): Promise<void> {
    return this.#atVoter(null, async (voter) => {
      const { channel, members, state } = voter;
      const { ID } = find(memberId, members);
      const asked = state.rows.find(({ endpoint }) => endpoint === channel.endpoint)?.status?.memberId;
      if (state.leader?.memberId === memberId) return;
      if (!state.leader) throw new Failure('NO_VOTER_ANSWERS', {});
      if (state.leader.memberId !== asked)
        throw new Failure('LEADER_NOT_ASKED', { member: state.leader.name });
      await this.#take(moveLeaderStep(ID), voter);
    });
  }

  /** Sends a step once. It is sent again only after etcd has refused it because its members have just connected. */
  async #take<T>(step: Step<T>, { channel, members, health }: Voter): Promise<T> {
    const unknown = (cause: Failure) => {
      const data = {
        endpoint: channel.endpoint,
        action: step.command.words.join(' '),
        because: [...partsOf(cause)],
      };
      return new Failure('OUTCOME_UNKNOWN', data, { cause });
    };
    const proposal = new Proposal(unknown);
    const isOneDown = members.some(
      ({ ID, isLearner }) => !isLearner && standingOf(hexId(ID), health) === 'down',
    );
    const result = await this.cluster.recorded(step.command, () =>
      retrying(
        () => proposal.attempt(step.send(channel)),
        ({ code }) => code === 'MEMBERS_NOT_CONNECTED' && !isOneDown,
      ).catch(proposal.fail),
    );
    await waitAtMost(saveCommit(channel), SHOWN_WITHIN_MS);
    await waitAtMost(this.cluster.source.current(), SHOWN_WITHIN_MS);
    return result;
  }

  /** Runs `work` at the leader, or else at another voter. The member `avoided` is asked only when no other voter answers. */
  async #atVoter<T>(avoided: string | null, work: (voter: Voter) => Promise<T>): Promise<T> {
    const { source, clusterId } = this.cluster;
    const state = await source.current();
    if (state.clusters) throw new Failure('DIFFERENT_CLUSTERS', { clusters: state.clusters });
    const rank = ({ status: { memberId, leader } }: VoterRow) =>
      memberId === avoided ? 2 : memberId === leader ? 0 : 1;
    const [best] = voterRows(state).sort((one, other) => rank(one) - rank(other));
    // Its own answer then says why a member refuses this user.
    const row = best ?? state.rows.find(({ hidStatus }) => hidStatus);
    if (!row) throw new Failure('NO_VOTER_ANSWERS', {});
    const { endpoint } = row;
    const channel = new EtcdChannel(endpoint, source.credentials);
    try {
      const { header } = await status(channel);
      if (clusterId !== undefined && hexId(header?.clusterId ?? 0n) !== clusterId)
        throw new Failure('OTHER_CLUSTER', { endpoint, action: 'MemberList' });
      return await work({ channel, members: await memberList(channel), state, health: healthOf(state) });
    } finally {
      channel.dispose();
    }
  }

  async #statusOf(memberId: string): Promise<MemberStatus | null> {
    const { rows } = await this.cluster.source.current();
    return rows.find((row) => row.failure === null && row.status?.memberId === memberId)?.status ?? null;
  }
}

type VoterRow = MemberRow & { readonly status: MemberStatus };

/** The rows of the voters that answer and keep up with a leader. */
function voterRows({ rows }: MembersState): VoterRow[] {
  return rows.flatMap(({ status: own, ...row }) =>
    own?.leader && !own.isLearner && !row.failure && !row.isStalled ? { ...row, status: own } : [],
  );
}

function find(memberId: string, members: readonly NamedMember[]): NamedMember {
  const member = members.find(({ ID }) => hexId(ID) === memberId);
  if (!member) throw new Failure('MEMBER_NOT_FOUND', { member: memberId });
  return member;
}

function nameOf({ name, ID }: NamedMember, members: readonly NamedMember[]): string {
  return listedName({ name, memberId: hexId(ID) }, members);
}

function refuseTaken(
  urls: readonly string[],
  members: readonly NamedMember[],
  own: NamedMember | null,
): void {
  for (const url of urls) {
    const other = members.find((member) => member !== own && member.peerUrls.includes(url));
    if (other) throw new Failure('PEER_URL_TAKEN', { url, member: nameOf(other, members) });
  }
}

/** Where the quorum depends on voters that are not asked, etcd decides: it knows which members are connected. */
function refuseNeeded(member: NamedMember, members: readonly NamedMember[], health: Health): void {
  const list = members.map(({ ID, isLearner }) => ({ memberId: hexId(ID), isLearner }));
  const { kind, up, unknown, needed } = quorumAfter('remove', hexId(member.ID), health, list);
  if (!member.isLearner && kind === 'lost')
    throw new Failure('QUORUM_NEEDS_MEMBER', { member: nameOf(member, members), left: up + unknown, needed });
}
