import { isAccessDenied } from '@shared/contract/base/refusals';
import { withoutRemoved } from '@shared/contract/nodes';
import { reachOf } from '@shared/contract/links';
import { keepsStatus, type MemberRow } from '@shared/contract/members';
import { Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import { memberList, type NamedMember } from '../../etcd/calls/cluster';
import type { EtcdChannel } from '../../etcd/client/channel';
import { AGAIN_MS, retrying } from '../../members/changes/retrying';
import type { LocalNode } from '../node/node';
import { runs } from '../node/until-serving';
import { isElsewhere, memberOf } from '../node/member-of';
import { awayElsewhere } from './elsewhere';
import type { MembershipContext } from './context';

type Called = Pick<MembershipContext, 'nodes' | 'observer' | 'links'>;

/** Followers hear of a new leader at once, and are asked again within this time. Milliseconds. */
const FOLLOWS_WITHIN_MS = 3000;
/** How a change fails while the members elect a leader. */
const ofElections: ReadonlySet<string> = new Set([
  'NODE_NOT_JOINED',
  'NO_LEADER',
  'DEADLINE_EXCEEDED',
  'ENDPOINT_UNREACHABLE',
]);

/** Calls to the members of a local cluster: which one to ask, and when to try again. */
export class MemberCalls {
  readonly #cluster: Called;

  constructor(cluster: Called) {
    this.#cluster = cluster;
  }

  /**
   * Runs a membership change for a node, and retries while the members connect or elect a leader.
   * `work` can run again after it was done.
   */
  async change(
    node: LocalNode,
    work: (
      channel: EtcdChannel,
      member: NamedMember | undefined,
      members: readonly NamedMember[],
    ) => Promise<void>,
  ): Promise<void> {
    let members: readonly NamedMember[] = [];
    const attempt = async (channel: EtcdChannel) => {
      members = await memberList(channel);
      await work(channel, memberOf(node, members), members);
    };
    await retrying(
      () => this.ask(node, attempt),
      (failure) => this.mayPass(failure, node),
      (failure) => this.#blamed(failure, node, members),
    );
  }

  /** Why the members are not connected although all nodes serve: the missing member is not one of our nodes. */
  #blamed(failure: Failure, node: LocalNode, members: readonly NamedMember[]): Failure {
    const other = members.find((member) => isElsewhere(member, this.#cluster.nodes));
    const allServe = this.#others(node).every(({ serves, record }) => serves || record.joins);
    return isUnconnected(failure) && other && allServe ? awayElsewhere(other, failure) : failure;
  }

  /** Whether a change of that node may work in a moment. The next try finds out what the failed one has changed. */
  mayPass(failure: Failure, node: LocalNode): boolean {
    const others = this.#others(node);
    const { value } = failure;
    if (isUnconnected(failure)) {
      // A node that has yet to join need not be connected.
      const members = others.filter(({ record }) => !record.joins);
      return members.every(({ serves }) => serves) || this.#canFollow(members) === members.length;
    }
    if (value.code === 'QUORUM_NEEDS_NODE') {
      const voters = others.filter(({ record }) => !record.isLearner && !record.diskFails);
      return this.#canFollow(voters) >= value.data.needed;
    }
    // A follower that passed the change on to a dead leader may give up before we do.
    const isUnavailable = value.code === 'ETCD_ERROR' && value.data.code === 'UNAVAILABLE';
    return (isUnavailable || ofElections.has(failure.code)) && others.some(({ lives }) => lives);
  }

  #others(node: LocalNode): readonly LocalNode[] {
    return withoutRemoved(this.#cluster.nodes).filter((each) => each !== node);
  }

  /** How many of these nodes run and can follow one leader. They may still be starting, or may not have heard of a new leader yet. */
  #canFollow(nodes: readonly LocalNode[]): number {
    const running = nodes.filter(runs).map(({ name }) => name);
    const faults = this.#cluster.links.faults.map(({ fault }) => fault);
    return reachOf(faults, running).following;
  }

  /**
   * Asks the leader, where that is another node than `but`; else a voter. Throws NODE_NOT_JOINED when none serves, and
   * MEMBERS_NEED_USER.
   */
  async ask<T>(but: LocalNode | null, work: (channel: EtcdChannel) => Promise<T>): Promise<T> {
    const leader = this.#cluster.observer().state.value.leader?.memberId;
    const leads = (node: LocalNode) => leader !== undefined && this.row(node)?.status?.memberId === leader;
    const voters = this.#cluster.nodes.filter((node) => {
      const row = this.row(node);
      // A leader that runs on deleted data does not serve, but only it can hand over.
      if (node === but || !row || !(node.serves || leads(node))) return false;
      return keepsStatus(row) || (row.status?.isLearner === false && !row.failure);
    });
    const asked = voters.find(leads) ?? voters[0];
    if (!asked) throw new Failure('NODE_NOT_JOINED', { node: but?.name ?? '' });
    const channel = asked.openChannel();
    try {
      return await work(channel);
    } catch (error) {
      if (!isFailure(error) || !isAccessDenied(error.code)) throw error;
      throw new Failure('MEMBERS_NEED_USER', { endpoint: channel.endpoint }, { cause: error });
    } finally {
      channel.dispose();
    }
  }

  /** The members as a voter lists them; none when no voter answers. */
  list(): Promise<readonly NamedMember[]> {
    return this.ask(null, (channel) => memberList(channel)).catch(() => []);
  }

  /** Waits until these nodes serve and name that leader, and the observer shows it, or until that takes too long. */
  async untilFollowing(nodes: readonly LocalNode[], leader: LocalNode): Promise<void> {
    const id = () => this.row(leader)?.status?.memberId;
    const follows = (node: LocalNode) => node.serves && this.row(node)?.status?.leader === id();
    const isDone = () =>
      nodes.every(follows) && this.#cluster.observer().state.value.leader?.memberId === id();
    const until = performance.now() + FOLLOWS_WITHIN_MS;
    while (!isDone() && performance.now() < until) await pause(AGAIN_MS);
  }

  /** What the observer knows of a node. */
  row(node: LocalNode): MemberRow | undefined {
    const url = node.clientUrl;
    return this.#cluster.observer().state.value.rows.find(({ endpoint }) => endpoint === url);
  }
}

function isUnconnected({ code }: Failure): boolean {
  return code === 'MEMBERS_NOT_CONNECTED';
}
