import type { FailureData } from '@shared/contract/base/failures';
import { MAX_NODES } from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { keepsStatus } from '@shared/contract/members';
import { forgetsLearners } from '@shared/etcd/known-bugs';
import { quorumWith } from '@shared/health/quorum-effect';
import { errorText, Failure, isFailure, partsOf } from '../../base/failure';
import { pause, waitAtMost } from '../../base/live';
import { memberList, type NamedMember } from '../../etcd/calls/cluster';
import type { EtcdChannel } from '../../etcd/client/channel';
import { CatchingUp } from '../../members/changes/catching-up';
import { Proposal } from '../../members/changes/proposal';
import { AGAIN_MS } from '../../members/changes/retrying';
import { saveCommit, saveIndex } from '../../members/changes/save-index';
import {
  addStep,
  moveLeaderStep,
  promoteStep,
  removeStep,
  type Step,
  takeStep,
} from '../../members/changes/steps';
import { erase } from '../data/folders';
import type { LocalNode } from '../node/node';
import { runs } from '../node/until-serving';
import { isNew } from '../node/without-data';
import { isElsewhere, memberOf } from '../node/member-of';
import { peerUrl } from '../process/plan';
import { findPortsNear } from '../process/ports';
import { retireCopies } from './data-faults';
import { finishDowngrade, refuseDowngrade } from './downgrade';
import { awayElsewhere, healthOf, portsElsewhere } from './elsewhere';
import { refuseDeletion } from './last-copy';
import { MemberCalls } from './member-calls';
import type { MembershipContext } from './context';
import { Moves } from './moves';
import { unusedName } from './unused-name';

/** Milliseconds. */
const PREPARES_WITHIN_MS = 1000;
/** Why a learner has to wait for its vote. */
const waiting: ReadonlySet<string> = new Set(['LEARNER_BEHIND', 'MEMBERS_NEED_USER']);

/**
 * Adds and removes the members of a local cluster. A new node joins as a learner, which does not affect the quorum, and
 * is promoted when it has caught up. Its record stores its target role, so that the app can resume the change after a
 * restart.
 */
export class Membership {
  readonly moves: Moves;
  readonly #cluster: MembershipContext;
  readonly #members: MemberCalls;
  readonly #settling = new Set<LocalNode>();
  readonly #catchingUp = new CatchingUp();
  #underWay: FailureData<'BUSY'> | null = null;

  constructor(cluster: MembershipContext) {
    this.#cluster = cluster;
    this.#members = new MemberCalls(cluster);
    this.moves = new Moves(cluster, this.#members);
  }

  /** Adds a node and starts it; returns its name. Leaves nothing behind when the members refuse it; after JOIN_UNCONFIRMED it stays. */
  async add(votes: boolean): Promise<string> {
    const { nodes, refuseUnusableEtcd, reserved, insert, drop, start } = this.#cluster;
    if (nodes.length >= MAX_NODES)
      throw new Failure('BAD_INPUT', {
        field: 'size',
        reason: { kind: 'other-type', expected: `<=${MAX_NODES}`, received: String(nodes.length + 1) },
      });
    // When nobody lists the members, the join fails and says why.
    const members = await this.#members.list();
    // The user may have chosen these ports to keep etcd's default port free.
    const lowest = Math.min(...nodes.map(({ record }) => record.clientPort));
    const former = nodes.flatMap(({ record }) => record.formerPeerPorts ?? []);
    const port = await findPortsNear(lowest, {
      count: 2,
      reserved: reserved([...portsElsewhere(members, nodes), ...former]),
    });
    const name = unusedName([...nodes, ...members], this.#cluster.folder);
    await this.#alone(name, 'joining', async () => {
      await refuseUnusableEtcd();
      const node = await insert({
        name,
        clientPort: port,
        peerPort: port + 1,
        fate: { kind: 'stopped' },
        logOffset: 0,
        joins: votes ? 'voter' : 'learner',
        awaitsData: true,
      });
      try {
        await this.join(node);
      } catch (error) {
        if (!isFailure(error) || error.code !== 'JOIN_UNCONFIRMED') await drop(node);
        throw error;
      }
      await start(node);
    });
    return name;
  }

  /**
   * Makes sure that the members list a node that is to join them, at its present port. Throws NODE_NOT_JOINED while no voter serves,
   * MEMBERS_NOT_CONNECTED, MEMBER_ELSEWHERE_AWAY, TOO_MANY_LEARNERS, VOTER_JOINS_FIRST, MEMBERS_NEED_USER, DOWNGRADE_ENABLED,
   * JOIN_UNCONFIRMED.
   */
  async join(node: LocalNode): Promise<void> {
    const url = peerUrl(node.record);
    const proposal = new Proposal((cause) => new Failure('JOIN_UNCONFIRMED', { node: node.name }, { cause }));
    const joined = this.#members.change(node, async (channel, member, members) => {
      const { rows } = this.#cluster.observer().state.value;
      await finishDowngrade(channel, rows, this.#cluster.did);
      if (member && !this.moves.mustRejoin(member, url)) return this.moves.tellPort(channel, member, url);
      refuseDowngrade(rows);
      const others = members.filter((each) => each !== member);
      this.#refuseLearner(node, others, channel.endpoint);
      if (member) await this.#take(removeStep(member.ID), channel);
      await proposal.attempt(this.#take(addStep(node.name, [url]), channel));
      retireCopies(this.#cluster.nodes);
      // The cluster may be stopped and updated before the node has caught up.
      await saveIndex(channel, this.#cluster);
      await saveCommit(channel);
    });
    await joined.catch(proposal.fail);
  }

  /**
   * Removes a node from the members, ends it, and deletes its data. Throws ONLY_VOTER, LAST_COPY, QUORUM_NEEDS_NODE, REMOVAL_UNCONFIRMED, and as `join`; then
   * nothing was deleted.
   */
  async remove(node: LocalNode): Promise<void> {
    const { drop } = this.#cluster;
    await this.#alone(node.name, 'leaving', async () => {
      await this.#leave(node);
      await erase(node.folder);
      await drop(node);
    });
  }

  /**
   * Removes a node from the members, and lets it join them again without data. Throws as `remove` and `join` before anything
   * is deleted, and REPLACED_IN_PART afterwards.
   */
  async replace(node: LocalNode): Promise<void> {
    await this.#alone(node.name, 'joining', async () => {
      await this.#leaveToRejoin(node);
      await this.#rejoin(node);
    });
  }

  /**
   * Gives a node two other ports; see `Moves`. Where etcd would then take a learner for a voter, the learner is replaced instead,
   * and that throws as `replace`, too.
   */
  async move(node: LocalNode, clientPort: number): Promise<void> {
    if (!(await this.#rejoinsToMove(node))) return this.moves.move(node, clientPort);
    const { lives } = node;
    await this.#alone(node.name, 'joining', async () => {
      await this.moves.refuse(node, clientPort);
      await this.#leaveToRejoin(node);
      node.notes.moveTo(clientPort);
      node.notes.notePlaced();
      if (lives) await this.#rejoin(node);
    });
  }

  /**
   * Call this before the cluster stops: otherwise an etcd 3.4 cluster that never had a key could not be updated (see `saveIndex`).
   * Does nothing unless all nodes serve. Takes a second at most, and ignores failures.
   */
  async prepareUpdate(): Promise<void> {
    const { nodes } = this.#cluster;
    const isUnused = (node: LocalNode) => node.serves && this.#members.row(node)?.status?.revision === '1';
    if (nodes.length < 2 || !nodes.every(isUnused)) return;
    const saved = this.#members.ask(null, (channel) => saveIndex(channel, this.#cluster));
    await waitAtMost(saved, PREPARES_WITHIN_MS);
  }

  /** Gives a learner a vote as soon as it has caught up. */
  promote(node: LocalNode): void {
    node.notes.joinAs('voter');
    this.look();
  }

  /** Makes the leader hand over to a node. Throws NODE_NOT_RUNNING for one that is down or paused, MEMBERS_NEED_USER and NO_LEADER. */
  async lead(node: LocalNode): Promise<void> {
    const [row, endpoint] = [this.#members.row(node), node.clientUrl];
    const target = row?.status?.memberId;
    if (!runs(node)) throw new Failure('NODE_NOT_RUNNING', { node: node.name });
    if (row && keepsStatus(row)) throw new Failure('MEMBERS_NEED_USER', { endpoint });
    if (!node.serves || target === undefined) throw new Failure('NO_LEADER', { endpoint });
    const serving = this.#cluster.nodes.filter(({ serves }) => serves);
    await this.#members.ask(null, (channel) => this.#take(moveLeaderStep(BigInt(`0x${target}`)), channel));
    // The next hand-over goes by the members' last answers: it is asked of the new leader, and its target must know that one.
    await this.#members.untilFollowing(serving, node);
  }

  /**
   * Gives their votes to the nodes that wait for one and have caught up, and tells the members where a node listens since its
   * start. Called at each answer of the members.
   */
  look(): void {
    for (const node of this.#cluster.nodes) {
      const { process, record, serves } = node;
      const status = this.#members.row(node)?.status;
      if (serves && status) node.notes.noteLearner(status.isLearner);
      if (!process || this.#settling.has(node)) continue;
      if (serves && record.joins) void this.#settle(node);
      this.moves.look(node, process);
    }
  }

  /** The others know what a node is. A new one takes itself for a voter until it has read how it was added. */
  async #settle(node: LocalNode): Promise<void> {
    this.#settling.add(node);
    try {
      await this.#members.ask(node, async (channel) => {
        const member = memberOf(node, await memberList(channel));
        const { joins } = node.record;
        if (member?.isLearner && joins === 'voter') {
          if (!(await this.#catchingUp.isDone(node.process ?? node, channel, () => this.#statusNow(node))))
            throw new Failure('LEARNER_BEHIND', { endpoint: channel.endpoint });
          await this.#take(promoteStep(member.ID), channel);
          this.moves.tellAgain(node);
        }
        // An earlier try may have made the change and lost its answer.
        retireCopies(this.#cluster.nodes);
        if (!member) return;
        await saveIndex(channel, this.#cluster);
        await saveCommit(channel);
        // The user may have asked for its vote meanwhile.
        if (node.record.joins === joins) node.notes.joinAs(null);
      });
      await this.#cluster.observer().refresh(node.name);
    } catch (error) {
      const isEarly = isFailure(error) && (waiting.has(error.code) || this.#members.mayPass(error, node));
      if (!isEarly)
        this.#cluster.log.warn('a learner got no vote', { node: node.name, reason: errorText(error) });
      await pause(AGAIN_MS);
    } finally {
      this.#settling.delete(node);
    }
  }

  async #statusNow(node: LocalNode) {
    await this.#cluster.observer().refresh(node.name);
    const row = this.#members.row(node);
    return row?.failure === null ? row.status : null;
  }

  /** Runs one change of the members at a time: each relies on what it has checked before. Throws BUSY. */
  async #alone(name: string, action: 'joining' | 'leaving', work: () => Promise<void>): Promise<void> {
    if (this.#underWay) throw new Failure('BUSY', this.#underWay);
    this.#underWay = { name, action };
    try {
      await this.#cluster.during(name, action, work);
    } finally {
      this.#underWay = null;
    }
  }

  #roomForLearners(members: readonly NamedMember[]): number {
    return this.#cluster.maxLearners() - members.filter(({ isLearner }) => isLearner).length;
  }

  /** Throws when there is no room for another learner, or when a permanent one would take the last place that a voter needs. */
  #refuseLearner(node: LocalNode, members: readonly NamedMember[], endpoint: string): void {
    const room = this.#roomForLearners(members);
    // etcd refuses it only after it is in the Raft log. With a higher limit, a later start replays it, and all members can panic.
    if (room <= 0) throw new Failure('TOO_MANY_LEARNERS', { endpoint });
    const voter = this.#cluster.nodes.find(
      (each) => each.record.joins === 'voter' && !memberOf(each, members),
    );
    if (voter && room === 1 && node.record.joins === 'learner')
      throw new Failure('VOTER_JOINS_FIRST', { node: node.name, voter: voter.name });
  }

  /**
   * Throws when etcd would not take a node in again once it has left. A node that does not serve may leave while another voter is
   * down, or two lost nodes would keep each other from being replaced.
   */
  async #refuseNoWayBack(node: LocalNode, members: readonly NamedMember[], endpoint: string): Promise<void> {
    refuseDowngrade(this.#cluster.observer().state.value.rows);
    const others = members.filter((member) => member !== memberOf(node, members));
    if (this.#roomForLearners(others) <= 0) throw new Failure('TOO_MANY_LEARNERS', { endpoint });
    const voters = others.filter(({ isLearner }) => !isLearner);
    const [away] = await this.#elsewhere(voters, 'down');
    if (away) throw awayElsewhere(away);
    if (
      node.serves &&
      this.#cluster.nodes.some((each) => each !== node && !each.isSound && memberOf(each, voters))
    )
      throw new Failure('MEMBERS_NOT_CONNECTED', { endpoint });
  }

  async #rejoinsToMove(node: LocalNode): Promise<boolean> {
    const { record, lives, isRemoved } = node;
    // `join` takes care of a node that has never run.
    if (!forgetsLearners(this.#cluster.etcdVersion()) || isRemoved || (record.joins && !lives && isNew(node)))
      return false;
    if (record.joins) return true;
    // It may have got its vote after its last answer.
    return record.isLearner === true && memberOf(node, await this.#members.list())?.isLearner !== false;
  }

  /** Takes a node out of the members and deletes its data, so that it joins again in the same role. */
  async #leaveToRejoin(node: LocalNode): Promise<void> {
    let role = this.roleOf(node);
    await this.#cluster.refuseUnusableEtcd();
    await this.#leave(node, async (members, endpoint) => {
      await this.#refuseNoWayBack(node, members, endpoint);
      // It may have got its vote after its last answer.
      if (!node.record.joins && memberOf(node, members)?.isLearner === false) role = 'voter';
    });
    await erase(node.dataFolder);
    node.notes.joinAnew(role);
    this.#cluster.forgetAnswers(node);
  }

  async #rejoin(node: LocalNode): Promise<void> {
    await this.#cluster.start(node).catch((error: unknown) => {
      if (!isFailure(error)) throw error;
      // By itself, the failure would read as if nothing had changed.
      throw new Failure(
        'REPLACED_IN_PART',
        { node: node.name, because: [...partsOf(error)] },
        { cause: error },
      );
    });
  }

  /** Takes a node out of the members, if they list it and `check` does not throw, and ends it. */
  async #leave(
    node: LocalNode,
    check?: (members: readonly NamedMember[], endpoint: string) => Promise<void>,
  ): Promise<void> {
    const others = withoutRemoved(this.#cluster.nodes).filter((each) => each !== node);
    const wasRemoved = node.isRemoved;
    if (
      this.#cluster.nodes.length > 1 &&
      !wasRemoved &&
      this.roleOf(node) === 'voter' &&
      others.every((each) => this.roleOf(each) === 'learner')
    )
      throw new Failure('ONLY_VOTER', { node: node.name });
    refuseDeletion(node, others);
    const proposal = new Proposal(
      (cause) => new Failure('REMOVAL_UNCONFIRMED', { node: node.name }, { cause }),
    );
    const left = this.#members.change(node, async (channel, member, members) => {
      if (member) {
        await this.#refuseNeeded(node, members);
        await check?.(members, channel.endpoint);
        await this.handOver(node);
        await proposal.attempt(this.#take(removeStep(member.ID), channel));
      } else if (wasRemoved) await check?.(members, channel.endpoint);
      retireCopies(this.#cluster.nodes);
      await saveCommit(channel);
    });
    await left.catch(proposal.fail);
    if (node.lives) await this.#cluster.stop(node);
  }

  #take<T>(step: Step<T>, channel: EtcdChannel): Promise<T> {
    return takeStep(step, channel, this.#cluster.did);
  }

  /** If the node leads, lets another voter lead. Without that, the members miss it only after a timeout. Throws as `lead`. */
  async handOver(leaving: LocalNode): Promise<void> {
    if (this.#cluster.observer().state.value.leader?.name !== leaving.name) return;
    const next = this.#cluster.nodes.find(
      (node) => node !== leaving && node.serves && this.#members.row(node)?.status?.isLearner === false,
    );
    if (!next) return;
    const serving = this.#cluster.nodes.filter(({ serves }) => serves);
    await this.lead(next);
    // A follower knows no leader for a moment, and would count as down.
    await this.#members.untilFollowing(serving, next);
  }

  async #refuseNeeded(node: LocalNode, members: readonly NamedMember[]): Promise<void> {
    const leaving = memberOf(node, members);
    const left = members.filter((member) => !member.isLearner && member !== leaving);
    const up = left.filter((member) =>
      this.#cluster.nodes.some((each) => each.isSound && memberOf(each, [member])),
    );
    up.push(...(await this.#elsewhere(left, 'up')));
    const after = quorumWith(left.map((member) => (up.includes(member) ? 'up' : 'down')));
    if (leaving?.isLearner !== true && after.kind === 'lost')
      throw new Failure('QUORUM_NEEDS_NODE', { node: node.name, left: after.up, needed: after.needed });
  }

  /** The members that were added by hand and are known to have that health. */
  async #elsewhere(members: readonly NamedMember[], health: 'up' | 'down'): Promise<readonly NamedMember[]> {
    const all = members.filter((member) => isElsewhere(member, this.#cluster.nodes));
    const found = await Promise.all(all.map(healthOf));
    return all.filter((_, index) => found[index] === health);
  }

  /** The role in its last answer. A joining node is a learner for now, so its intended role counts. */
  roleOf(node: LocalNode): 'voter' | 'learner' {
    const isLearner = this.#members.row(node)?.status?.isLearner ?? node.record.isLearner;
    return node.record.joins ?? (isLearner ? 'learner' : 'voter');
  }
}
