import { withoutRemoved } from '@shared/contract/nodes';
import { compareMinors } from '@shared/etcd/versions';
import { isSameEtcd } from '@shared/local/etcd-change';
import { Failure, isFailure } from '../../base/failure';
import type { JobReport } from '../../jobs/running-job';
import { saveIndex } from '../../members/changes/save-index';
import type { LocalCluster, UpgradeParts } from '../cluster/cluster';
import { joinedCluster } from '../cluster/lost-data';
import { finishDowngrade } from '../membership/downgrade';
import { MemberCalls } from '../membership/member-calls';
import type { LocalNode } from '../node/node';
import { recordFor } from '../record/node-etcd';
import type { ClusterRecord } from '../record/record';
import { abandonDowngrade, beginDowngrade } from './downgrade-calls';
import { Waits } from './waits';

type Etcd = ClusterRecord['etcd'];

/**
 * Takes the nodes of a cluster to another etcd, one at a time. A node's etcd changes in the record only while the node has no
 * process, and is saved before its start. So the record is true whenever the work ends, and a later run can finish or go back.
 */
export class RollingChange {
  readonly #cluster: LocalCluster;
  readonly #parts: UpgradeParts;
  readonly #report: JobReport<'rollEtcd'>;
  readonly #calls: MemberCalls;
  readonly #waits: Waits;

  constructor(cluster: LocalCluster, parts: UpgradeParts, report: JobReport<'rollEtcd'>) {
    const { nodes, links, watch } = cluster;
    this.#cluster = cluster;
    this.#parts = parts;
    this.#report = report;
    this.#calls = new MemberCalls({ nodes, links, observer: () => watch.observer });
    this.#waits = new Waits(cluster, this.#calls, report.signal);
  }

  /** Starts the nodes that are down, each with the etcd that it has. One that fails may still run with the other etcd. */
  async startRest(): Promise<void> {
    const down = this.#members.filter(({ lives }) => !lives);
    for (const { name } of down) this.#report.step('starting', { node: name });
    await this.#parts.runner.start(down).catch(unlessFailure);
    await this.#waits.sound(this.#members);
  }

  /** Throws ETCD_CHANGE_NEEDS_NODE, ETCD_CHANGE_HALTED, DOWNGRADE_STALLED, and as `ChosenEtcd.usable` and calls do. */
  async to(target: Etcd): Promise<void> {
    const { etcd: own, rolling } = this.#cluster.record;
    try {
      if (!isSameEtcd(target, own)) await this.#forward(target);
      else if (rolling) await this.#back(target, rolling.etcd);
    } catch (error) {
      await this.#forgetUnbegun();
      throw error;
    }
  }

  async #forward(target: Etcd): Promise<void> {
    const { etcd: own, rolling } = this.#cluster.record;
    const direction = compareMinors(target.version, own.version);
    if (!rolling?.nodes.length) await this.#begin(target);
    await this.#moveAll(target);
    // `ChosenEtcd` has made it the cluster's own etcd. The job is done only once that is saved.
    await this.#cluster.change({});
    if (direction > 0) await this.#settle(target);
    if (direction >= 0) return;
    const { rows } = this.#cluster.watch.observer.state.value;
    // etcd would end it by itself within seconds, and refuse the next change until then.
    await this.#calls
      .ask(null, (channel) => finishDowngrade(channel, rows, this.#parts.did))
      .catch(unlessFailure);
  }

  async #begin(target: Etcd): Promise<void> {
    const { etcd: own } = this.#cluster.record;
    const { did } = this.#parts;
    const written = () => this.#cluster.state.value.dataVersion ?? own.version;
    const save = () => this.#cluster.change({ rolling: { etcd: target, nodes: [] }, dataVersion: written() });
    await this.#refuseUnsound(this.#members);
    await this.#waits.takenUp(written());
    if (compareMinors(target.version, own.version) >= 0) {
      await this.#calls.ask(null, (channel) => saveIndex(channel, { etcdVersion: () => own.version, did }));
      return save();
    }
    const { version } = target;
    this.#report.step('enablingDowngrade', { version });
    await this.#calls.ask(null, (channel) => beginDowngrade(channel, version, { did, beforeEnabling: save }));
    this.#report.step('convertingData', { version });
    if (!(await this.#waits.takenDown(version))) throw new Failure('DOWNGRADE_STALLED', { version });
  }

  async #back(own: Etcd, given: Etcd): Promise<void> {
    await this.#moveAll(own);
    const wasDowngrade = compareMinors(given.version, own.version) < 0;
    if (wasDowngrade) {
      this.#report.step('cancellingDowngrade', {});
      await this.#calls.ask(null, (channel) => abandonDowngrade(channel, this.#parts.did));
    }
    await this.#cluster.change({ rolling: undefined });
    if (wasDowngrade) await this.#settle(own);
  }

  async #settle({ version }: Etcd): Promise<void> {
    this.#report.step('convertingData', { version });
    // The change is complete, so a cancel only ends the wait.
    await this.#waits.takenUp(version).catch((error: unknown) => {
      if (!this.#report.signal.aborted) throw error;
    });
  }

  /** Nodes that do not serve go first and together, which costs no quorum. Then the followers, and last whichever node leads. */
  async #moveAll(target: Etcd): Promise<void> {
    for (;;) {
      const left = this.#members.filter((node) => !isSameEtcd(this.#etcdOf(node), target));
      const total = this.#members.length;
      this.#report.progress({ done: total - left.length, total, unit: 'steps' });
      const next = left.find((node) => !this.#leads(node)) ?? left[0];
      if (!next) return this.#refuseUnsound(this.#members);
      this.#report.signal.throwIfAborted();
      await this.#parts.etcd.usable(target);
      await this.#waits.sound(this.#members);
      const down = left.filter(({ serves }) => !serves);
      if (down.length === 0) await this.#release(next);
      await this.#move(down.length > 0 ? down : [next], target);
    }
  }

  /** Makes sure that the others can do without a node. */
  async #release(node: LocalNode): Promise<void> {
    const others = this.#members.filter((other) => other !== node);
    if (this.#leads(node) && others.some(({ serves }) => serves)) {
      this.#report.step('handingOver', { node: node.name });
      // If the members refuse, etcd hands over by itself as it stops.
      await this.#cluster.membership.handOver(node).catch(unlessFailure);
    }
    await this.#refuseUnsound(others);
    this.#report.signal.throwIfAborted();
  }

  async #move(nodes: readonly LocalNode[], target: Etcd): Promise<void> {
    const before = nodes.map((node) => ({ node, etcd: this.#etcdOf(node) }));
    // A node that cannot start again must not end: it may still hold the last copy of its data.
    for (const node of nodes.filter(({ lives }) => lives)) await joinedCluster(node, this.#cluster.nodes);
    for (const { node, etcd } of before) {
      this.#report.step('restarting', { node: node.name, version: target.version });
      // After a cancel it starts as it was, because the start of the last node cannot be taken back.
      await this.#restart(node, () => (this.#report.signal.aborted ? etcd : target));
    }
    for (const { node, etcd } of before) {
      this.#report.step('catchingUp', { node: node.name });
      if (await this.#waits.caughtUp(node)) continue;
      const { state } = node.snapshot(false);
      const detail = ('reason' in state ? state.reason?.detail : undefined) ?? '';
      const cause = state.kind === 'failed' ? new Failure(state.failure.code, state.failure.data) : undefined;
      const isBack = await this.#takeBack(node, etcd);
      const halted = { node: node.name, version: target.version, before: etcd.version, isBack, detail };
      throw new Failure('ETCD_CHANGE_HALTED', halted, { cause });
    }
  }

  /** Whether the node serves with that etcd again. It keeps the new one if the data has moved on, or the former etcd is gone. */
  async #takeBack(node: LocalNode, etcd: Etcd): Promise<boolean> {
    const usable = await this.#parts.etcd.usable(etcd).catch(unlessFailure);
    if (!usable || !this.#cluster.record.rolling) return false;
    this.#report.step('goingBack', { node: node.name, version: etcd.version });
    await this.#restart(node, () => etcd);
    return this.#waits.caughtUp(node);
  }

  /** Asks for the etcd once the node has ended. A node that could not be started shows why. */
  async #restart(node: LocalNode, etcd: () => Etcd): Promise<void> {
    const { runner, etcd: chosen } = this.#parts;
    await node.notes.whileRestarting(async () => {
      if (node.lives) await runner.stopOne(node);
      chosen.give(node.name, etcd());
      await runner.start([node]).catch(unlessFailure);
    });
  }

  async #refuseUnsound(nodes: readonly LocalNode[]): Promise<void> {
    await this.#waits.sound(nodes);
    const unsound = nodes.find(({ isSound }) => !isSound);
    if (unsound) throw new Failure('ETCD_CHANGE_NEEDS_NODE', { node: unsound.name });
  }

  /** There is nothing to finish or take back when no node has the new etcd, unless a downgrade may be enabled. */
  async #forgetUnbegun(): Promise<void> {
    const { etcd, rolling } = this.#cluster.record;
    if (rolling?.nodes.length === 0 && compareMinors(rolling.etcd.version, etcd.version) >= 0)
      await this.#cluster.change({ rolling: undefined }).catch(unlessFailure);
  }

  get #members(): readonly LocalNode[] {
    return withoutRemoved(this.#cluster.nodes);
  }

  #etcdOf({ name }: LocalNode): Etcd {
    return recordFor(this.#cluster.record, name).etcd;
  }

  #leads({ name }: LocalNode): boolean {
    return this.#cluster.watch.observer.state.value.leader?.name === name;
  }
}

function unlessFailure(error: unknown): undefined {
  if (!isFailure(error)) throw error;
}
