import { Failure, isFailure } from '../../base/failure';
import { pause, waitAtMost } from '../../base/live';
import type { ClusterLinks } from '../links/cluster-links';
import type { Membership } from '../membership/membership';
import type { LocalNode } from '../node/node';
import { refuseWithoutLearners } from '../record/learners';
import type { ClusterRecord } from '../record/record';
import type { Saver } from '../record/saver';
import { refuseOwnFlags } from '../record/tuning';
import type { ChosenEtcd } from './chosen-etcd';
import type { ClusterWatch } from './cluster-watch';
import { startFirstTime } from './first-start';
import type { KeepRunning } from './keep-running';
import { portTaken, refuseHeldData } from './refusals';
import { startNodes } from './start-nodes';
import { drainMs, stopNodes } from './stop-nodes';
import type { ClusterContext } from './context';

/** How long a stop waits until it is saved. Milliseconds. */
const SAVE_FIRST_MS = 200;

/** What it needs of its cluster. */
interface RunnerParts {
  readonly nodes: readonly LocalNode[];
  readonly record: () => ClusterRecord;
  /** Changes the record without saving it. */
  readonly note: (change: Partial<ClusterRecord>) => void;
  readonly saver: Saver;
  readonly etcd: ChosenEtcd;
  readonly watch: ClusterWatch;
  readonly links: ClusterLinks;
  readonly membership: Membership;
  readonly keepRunning: KeepRunning;
}

/** Starts, stops and kills the processes of a cluster. The caller keeps other actions away (see `Busy`). */
export class Runner {
  readonly #cluster: RunnerParts;
  readonly #around: ClusterContext;

  constructor(cluster: RunnerParts, around: ClusterContext) {
    this.#cluster = cluster;
    this.#around = around;
  }

  /** Checks the etcd and the ports, and starts the nodes that have no process. Throws the first failure. */
  async start(nodes: readonly LocalNode[]): Promise<void> {
    const idle = nodes.filter((node) => !node.lives);
    if (idle.length === 0) return;
    const { etcd } = this.#cluster;
    const [usable, failures]: [LocalNode[], Failure[]] = [[], []];
    for (const [own, group] of etcd.of(idle)) {
      try {
        await etcd.check(own);
        usable.push(...group);
      } catch (error) {
        if (!isFailure(error)) throw error;
        for (const node of group) node.fail(error);
        failures.push(error);
      }
    }
    if (usable.length > 0) failures.push(...(await this.launch(usable, this.#around.inUse())));
    if (failures[0]) throw failures[0];
  }

  /**
   * Checks that the nodes could start again after a stop, beginning with `first`. Throws ETCD_CHANGE_UNFINISHED, ETCD_GONE, ETCD_UNUSABLE,
   * FLAG_REFUSED, LEARNER_LIMIT_TOO_LOW, NODE_DATA_IN_USE, and NODE_PORT_TAKEN, which `first` then shows.
   */
  async refuseUnstartable(first: LocalNode): Promise<void> {
    const { etcd, links, nodes, record, saver } = this.#cluster;
    const { name, rolling, etcd: own } = record();
    // The first node would take the new cluster to its own version, and shut the others out.
    if (rolling)
      throw new Failure('ETCD_CHANGE_UNFINISHED', { name, from: own.version, to: rolling.etcd.version });
    if (nodes.length > 1) refuseWithoutLearners(record());
    refuseOwnFlags(record().tuning);
    await etcd.find();
    await refuseHeldData(nodes, this.#around.table);
    if (first.lives) return;
    await links.update();
    const taken = await portTaken(first, this.#around.inUse());
    if (!taken) return;
    first.fail(taken);
    void saver.keepSaved();
    throw taken;
  }

  /** The first start of all nodes, whose etcd and ports are already checked. Returns the failures. */
  launchNew(): Promise<Failure[]> {
    const { nodes, links } = this.#cluster;
    return startFirstTime(nodes, links, () => this.launch(nodes, null));
  }

  /** Starts a node that forgets the other members. */
  async startAlone(node: LocalNode): Promise<void> {
    const [failure] = await this.launch([node], this.#around.inUse(), { alone: true });
    if (failure) throw failure;
  }

  /** Starts nodes whose etcd is already checked, and returns the failures. See `startNodes` for `alone`. */
  async launch(
    nodes: readonly LocalNode[],
    reserved: ReadonlyMap<number, string> | null,
    { alone = false } = {},
  ): Promise<Failure[]> {
    const { nodes: all, record, note, saver, watch, links, membership, keepRunning } = this.#cluster;
    if (!all.some((node) => node.lives)) watch.begin(new Date());
    for (const node of nodes) watch.nodeStarts(node);
    note({ recoveryUndone: undefined });
    try {
      // The port of a node that has ended just now may still be ours.
      await links.update();
      return await startNodes(nodes, {
        all,
        record,
        save: () => saver.save(),
        join: (node) => membership.join(node),
        open: (node) => links.open(node),
        table: this.#around.table,
        closing: () => this.#around.closing() && !keepRunning.isFinishing,
        reserved,
        alone,
      });
    } finally {
      if (nodes.some((node) => !node.lives)) void saver.keepSaved();
      await links.launched(nodes);
    }
  }

  /** Stops the nodes, and gives the leader `handOverMs` to hand over. Their ports are then free. Throws NODE_NOT_ENDED. */
  async stop(nodes = this.#cluster.nodes, handOverMs = 0): Promise<void> {
    const { saver, watch } = this.#cluster;
    for (const node of nodes) node.noteStopping(true);
    // The next app must know of it, in case this one is killed meanwhile. A disk that hangs does not hold up the stop.
    await Promise.race([saver.keepSaved(), pause(SAVE_FIRST_MS)]);
    const leader = watch.observer.state.value.leader?.name;
    await stopNodes(nodes, leader, async (node) => {
      watch.observer.expectChange();
      await node.stop(node.name === leader ? handOverMs : 0);
    });
    await this.#cluster.links.update();
  }

  /** A leader gets the time to hand over to the nodes that go on. Killed earlier, it would leave them waiting for a timeout. */
  async stopOne(node: LocalNode): Promise<void> {
    const { nodes, record, membership } = this.#cluster;
    const hasSuccessor = nodes.some((other) => other !== node && other.serves);
    const handOverMs = hasSuccessor ? drainMs(record().tuning.electionMs) : 0;
    // Windows has no SIGTERM, so etcd ends before it can hand over by itself. If the members refuse, the node still stops.
    if (process.platform === 'win32') await waitAtMost(membership.handOver(node), handOverMs);
    await this.stop([node], handOverMs);
  }

  /** Sends SIGKILL, unless the node has already ended. Its ports then refuse connections. */
  async kill(node: LocalNode): Promise<void> {
    if (!node.lives) return;
    this.#cluster.watch.observer.expectChange();
    await node.kill(new Date().toISOString());
    await this.#cluster.links.update();
  }
}
