import { forgetsLearners } from '@shared/etcd/known-bugs';
import { errorText, Failure, isFailure } from '../../base/failure';
import { memberList, type NamedMember } from '../../etcd/calls/cluster';
import { Auth } from '../../etcd/gen/auth_pb';
import type { EtcdChannel } from '../../etcd/client/channel';
import { saveCommit } from '../../members/changes/save-index';
import { takeStep, updateStep } from '../../members/changes/steps';
import { databaseOf, hasAuthIn } from '../data/stored-versions';
import { memberOf } from '../node/member-of';
import type { LocalNode } from '../node/node';
import type { NodeProcess } from '../process/node-process';
import { peerUrl } from '../process/plan';
import { checkPorts, consecutive } from '../process/ports';
import { retireCopies } from './data-faults';
import { portsElsewhere } from './elsewhere';
import type { MemberCalls } from './member-calls';
import type { MembershipContext } from './context';

/** Moves nodes to other ports, and tells the members. The peer URL of a node that did not move is the user's to change. */
export class Moves {
  readonly #cluster: MembershipContext;
  readonly #members: MemberCalls;
  /** The processes whose new ports the members were told, or are being told. */
  readonly #placed = new WeakSet<NodeProcess>();

  constructor(cluster: MembershipContext, members: MemberCalls) {
    this.#cluster = cluster;
    this.#members = members;
  }

  /**
   * Gives a node two other ports, the first for clients, and restarts it if it runs. `look` then tells the members where it is:
   * until then it reaches them, but they do not reach it. Throws as `refuse`; then nothing has changed.
   */
  async move(node: LocalNode, clientPort: number): Promise<void> {
    const { during, start, stop } = this.#cluster;
    await during(node.name, 'restarting', async () => {
      await this.refuse(node, clientPort);
      if (!node.lives) node.notes.moveTo(clientPort);
      else
        await node.notes.whileRestarting(async () => {
          await stop(node);
          node.notes.moveTo(clientPort);
          await start(node);
        });
    });
  }

  /**
   * Throws PORT_TAKEN, PEER_PORT_USED_BEFORE, NODE_DATA_GONE, NODE_NOT_JOINED, NODE_STILL_MOVING, DISK_FULL or MEMBERS_NEED_USER when
   * a node cannot move there.
   */
  async refuse(node: LocalNode, clientPort: number): Promise<void> {
    const { refuseLastCopy, refuseUnusableEtcd, reserved, save } = this.#cluster;
    const own = [node.record.clientPort, node.record.peerPort];
    const ports = consecutive(clientPort, 2);
    const members = await this.#members.list();
    const taken = reserved(portsElsewhere(members, this.#cluster.nodes));
    await checkPorts(
      ports.filter((port) => !own.includes(port)),
      { reserved: new Map([...taken].filter(([port]) => port !== node.record.movedFrom)) },
    );
    refuseFormerPeerPort(
      clientPort + 1,
      this.#cluster.nodes.filter((each) => each !== node),
    );
    // A node that is still to join has nothing to lose, and a taken port may be what keeps it from joining.
    if (node.lives || !node.record.joins) await refuseLastCopy(node);
    if (node.lives) await refuseUnusableEtcd();
    if (clientPort + 1 !== node.record.movedFrom) await this.#refuseUntellable(node);
    // A full disk refuses the move here, while nothing has changed.
    await save();
  }

  /** Whether a member must be removed and added again to get that peer URL; see `forgetsLearners`. */
  mustRejoin({ isLearner, peerUrls }: NamedMember, url: string): boolean {
    return isLearner && !peerUrls.includes(url) && forgetsLearners(this.#cluster.etcdVersion());
  }

  /** Tells the members where a node that moved listens, once for each of its processes. */
  look(node: LocalNode, process: NodeProcess): void {
    // A node that moved may know only old ports of the others. It then serves only after they have learned its new one.
    if (node.record.movedFrom !== undefined && !this.#placed.has(process)) void this.#place(node, process);
  }

  /** Call this after a promotion: the member list may still have the learner's old port. */
  tellAgain({ process }: LocalNode): void {
    if (process) this.#placed.delete(process);
  }

  /** Sets a member's peer URL, unless it has that one already. */
  async tellPort(channel: EtcdChannel, member: NamedMember, url: string): Promise<void> {
    if (member.peerUrls.includes(url)) return;
    await takeStep(updateStep(member.ID, [url]), channel, this.#cluster.did);
  }

  /**
   * Throws when the members might never learn a node's new ports. Two nodes that both moved do not reach each other, and without
   * a quorum nobody can be told. With authentication on, only root may tell them.
   */
  async #refuseUntellable(node: LocalNode): Promise<void> {
    const others = this.#cluster.nodes.filter((each) => each !== node);
    const [first] = others;
    if (!first) return;
    try {
      // Only root may list the users, too.
      await this.#members.ask(null, (channel) => channel.unary(Auth.method.userList, {}));
    } catch (error) {
      if (!isFailure(error) || error.code === 'MEMBERS_NEED_USER') throw error;
      // No member answered, so the data must tell.
      if (
        !first.hasUser &&
        this.#cluster.nodes.some(({ lives, dataFolder }) => !lives && hasAuthIn(databaseOf(dataFolder)))
      )
        throw new Failure('MEMBERS_NEED_USER', { endpoint: first.clientUrl });
    }
    // This comes last: with authentication on, waiting for that node would not help.
    const moving = others.find(({ record }) => record.movedFrom !== undefined && !isStillToJoin(record));
    if (moving) throw new Failure('NODE_STILL_MOVING', { node: moving.name });
  }

  async #place(node: LocalNode, process: NodeProcess): Promise<void> {
    this.#placed.add(process);
    const url = peerUrl(node.record);
    try {
      const isTold = await this.#members.ask(null, async (channel) => {
        const member = memberOf(node, await memberList(channel));
        if (member && this.mustRejoin(member, url)) return false;
        if (member) await this.tellPort(channel, member, url);
        await saveCommit(channel);
        return true;
      });
      if (!isTold) {
        this.#cluster.log.warn('a learner keeps its old port until it is replaced', { node: node.name });
        return;
      }
      retireCopies(this.#cluster.nodes);
      if (peerUrl(node.record) === url) node.notes.notePlaced();
    } catch (error) {
      if (isFailure(error) && (error.code === 'MEMBERS_NEED_USER' || this.#members.mayPass(error, node)))
        this.#placed.delete(process);
      else
        this.#cluster.log.warn('the members were not told a port', {
          node: node.name,
          reason: errorText(error),
        });
    }
  }
}

function refuseFormerPeerPort(port: number, others: readonly LocalNode[]): void {
  const former = others.find(({ record }) => record.formerPeerPorts?.includes(port));
  if (former) throw new Failure('PEER_PORT_USED_BEFORE', { port, node: former.name });
}

/** No quorum needs such a node, and its join tells the members its ports. */
function isStillToJoin({ joins, hasData }: LocalNode['record']): boolean {
  return joins !== undefined && !hasData;
}
