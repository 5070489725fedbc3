import type { Expectation, Target } from '@shared/contract/drill-script';
import type { Cluster } from '@shared/contract/local';
import type { FaultKind } from '@shared/contract/program-drills';
import { type ClusterNode, withoutRemoved } from '@shared/contract/nodes';
import { type Alarm, raisedAlarms, type MembersState } from '@shared/contract/members';
import { quorumOf } from '@shared/etcd/quorum';
import { Failure, isFailure } from '../base/failure';
import { pause } from '../base/live';
import { createdAt, put, putOperation, range } from '../etcd/calls/kv';
import { KV } from '../etcd/gen/kv_pb';
import { asFailure } from '../etcd/failures';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import type { LocalClusters } from '../local/local-clusters';
import type { Timeline } from '../timeline/timeline';
import type { Fault } from './program/program-traffic';

/** What is expected must come within this time: nine nodes on a busy machine need a good part of it. Milliseconds. */
const EXPECTED_WITHIN_MS = 60_000;
const LOOK_EVERY_MS = 100;
/** A member with a quorum answers within this time. Milliseconds. */
const ANSWER_MS = 2000;
/** Together they outlast an election, and the 7 s for which etcd may wait for a lost read index. */
const TRIES = 5;
/** `fill` writes values of this size. */
const FILLER_BYTES = 2 ** 18;
/** What a drill writes and reads itself, beside its workload. */
const PROBE_KEY = Buffer.from('quorate-drill/probe');
/** A write that goes through Raft and the quota, but changes no key and no revision, because its condition never holds. */
const EMPTY_WRITE = { compare: [createdAt(PROBE_KEY, -1n)], success: [putOperation({ key: PROBE_KEY })] };

/**
 * The cluster of a drill: finds its nodes by role, and checks the drill's expectations. Throws NOT_FOUND once it is
 * deleted, and as `signal` does.
 */
export class DrillCluster {
  /** Oldest first. */
  readonly faults: Fault[] = [];
  #filledBytes = 0;
  /** The processes whose disks were made to fail. */
  readonly #doomed = new Set<number>();
  /** The nodes of the latest action, and who led before the latest fault. */
  #chosen: readonly ClusterNode[] = [];
  #ledBefore: MembersState['leader'] = null;
  /** When each node restored the latest snapshot that met an expectation. */
  readonly #snapshotAt = new Map<string, number>();

  constructor(
    readonly id: string,
    readonly clusters: LocalClusters,
    readonly client: EtcdClient,
    readonly timeline: Timeline,
    readonly signal: AbortSignal,
    /** For all fills together, because etcd's log keeps what a compaction drops. */
    readonly maxFillMib = 256,
  ) {}

  get cluster(): Cluster {
    const found = this.clusters.state.value.clusters.find(({ id }) => id === this.id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: this.id });
    return found;
  }

  get running(): readonly ClusterNode[] {
    return this.cluster.nodes.filter(({ state }) => 'pid' in state && state.kind !== 'paused');
  }

  get alarms(): readonly Alarm[] {
    return raisedAlarms(this.#members.rows.flatMap(({ status }) => status ?? []));
  }

  /** The user may have added a learner, or removed a member. */
  get #voters(): readonly ClusterNode[] {
    const learners = this.#members.rows.filter(({ status }) => status?.isLearner).map(({ name }) => name);
    return withoutRemoved(this.cluster.nodes).filter(({ name }) => !learners.includes(name));
  }

  get #members(): MembersState {
    return this.clusters.observer(this.id).state.value;
  }

  /** The nodes that a target means now; waits for a leader where it needs one. Throws DRILL_NO_TARGET and DISK_FULL. */
  async choose(target: Target): Promise<readonly ClusterNode[]> {
    if (target === 'leader' || target === 'minority') await this.#until(() => this.#members.leader !== null);
    this.#refuseFullDisk();
    this.#chosen = this.#nodesNamedBy(target);
    if (this.#chosen.length === 0) throw new Failure('DRILL_NO_TARGET', { target });
    return this.#chosen;
  }

  /** Call it before a fault: only a leader that is elected from now on is new. */
  noteLeader(): void {
    this.#ledBefore = this.#members.leader ?? this.#ledBefore;
  }

  /** Runs `act`, and adds it to `faults`. Without `nodes`, it hits them all. */
  async inflict(kind: FaultKind, act: () => Promise<unknown>, nodes?: readonly string[]): Promise<void> {
    const from = Date.now();
    await act();
    const hit = nodes ?? withoutRemoved(this.cluster.nodes).map(({ name }) => name);
    this.faults.push({ kind, nodes: hit, from, to: Date.now() });
  }

  /** Whether it comes true in time. That writes are refused must be true at once. */
  async expect(what: Expectation): Promise<boolean> {
    const isMet = await (what === 'no-writes' ? this.#is(what) : this.#until(() => this.#is(what)));
    this.#refuseFullDisk();
    return isMet;
  }

  /** Whether the cluster becomes healthy in time. An alarm ends the wait, since no node counts as healthy while one is raised. */
  async recovers(): Promise<boolean> {
    const isBack = await this.#until(() => this.alarms.length > 0 || this.#isHealthy());
    this.#refuseFullDisk();
    return isBack;
  }

  /** Whether that node itself serves a read. With a quorum and no link faults it gets several tries, so that a stall is not shown as a refusal. */
  async reads(node: ClusterNode, serializable: boolean): Promise<boolean> {
    const { cluster, running } = this;
    const hasQuorum = running.length >= quorumOf(cluster.nodes.length) && cluster.faults.length === 0;
    const tries = hasQuorum && running.some(({ name }) => name === node.name) ? TRIES : 1;
    for (let tried = 0; tried < tries; tried++) if (await this.#answers(node, serializable)) return true;
    return false;
  }

  /** Once a full disk has ended a node, a drill no longer shows what its script does. */
  #refuseFullDisk(): void {
    const { nodes, folder } = this.cluster;
    if (nodes.some(({ state }) => state.kind === 'exited' && state.reason?.trouble === 'disk-full'))
      throw new Failure('DISK_FULL', { path: folder });
  }

  #answers({ clientUrl }: ClusterNode, serializable: boolean): Promise<boolean> {
    return succeeds(
      this.client.callAt(clientUrl, KV.method.range, { key: PROBE_KEY, serializable }, this.#briefly),
    );
  }

  get #briefly() {
    return { deadlineMs: ANSWER_MS, signal: this.signal };
  }

  #nodesNamedBy(target: Target): readonly ClusterNode[] {
    const [nodes, voters] = [withoutRemoved(this.cluster.nodes), this.#voters];
    const leader = nodes.filter(({ name }) => name === this.#members.leader?.name);
    const followers = this.running.filter((node) => voters.includes(node) && !leader.includes(node));
    const quorum = quorumOf(voters.length);
    const groups: Partial<Record<Target, readonly ClusterNode[]>> = {
      leader,
      follower: followers.slice(-1),
      survivor: this.running.slice(0, 1),
      minority: [...leader, ...followers].slice(0, voters.length - quorum),
      majority: [...leader, ...followers].slice(0, quorum),
      // The leader is last, so that a rolling restart needs one election.
      all: [...nodes.filter((node) => !leader.includes(node)), ...leader],
      same: nodes.filter(({ name }) => this.#chosen.some((node) => node.name === name)),
    };
    return groups[target] ?? nodes.filter(({ name }) => name === target);
  }

  async #is(what: Expectation): Promise<boolean> {
    const { leader } = this.#members;
    this.#ledBefore ??= leader;
    switch (what) {
      case 'new-leader':
        return leader !== null && leader.term !== this.#ledBefore?.term;
      case 'no-leader':
        return leader === null && this.running.every(({ state }) => state.kind !== 'up');
      case 'healthy':
        return this.#isHealthy();
      case 'writes':
        return this.#anyWrites(this.running.filter(({ name }) => name === leader?.name));
      case 'no-writes': {
        const chosen = this.#nodesNamedBy('same').filter((node) => this.running.includes(node));
        return !(await this.#anyWrites(chosen.length > 0 ? chosen : this.running));
      }
      case 'snapshot':
        return this.#hasNewSnapshot();
      case 'no-space':
        return this.alarms.some(({ kind }) => kind === 'nospace');
      case 'history-gone':
        return range(this.client, { key: PROBE_KEY, revision: 1n }, this.#briefly).then(
          () => false,
          (error: unknown) => isFailure(error) && error.code === 'REVISION_COMPACTED',
        );
    }
  }

  #hasNewSnapshot(): boolean {
    const fresh = this.timeline.moments.filter(
      ({ at, node, what }) =>
        what.kind === 'restores-snapshot' &&
        at > (this.#snapshotAt.get(node) ?? 0) &&
        this.#chosen.some(({ name }) => name === node),
    );
    for (const { node, at } of fresh) this.#snapshotAt.set(node, at);
    return fresh.length > 0;
  }

  /** A linearizable read shows that a node has a leader and has caught up. A learner serves none. */
  async #isHealthy(): Promise<boolean> {
    const nodes = withoutRemoved(this.cluster.nodes);
    if (nodes.some(({ state, joins, busy }) => state.kind !== 'up' || joins !== null || busy)) return false;
    return (await Promise.all(this.#voters.map((node) => this.#answers(node, false)))).every(Boolean);
  }

  async #anyWrites(nodes: readonly ClusterNode[]): Promise<boolean> {
    const tries = nodes.map(({ clientUrl }) =>
      succeeds(this.client.callAt(clientUrl, KV.method.txn, EMPTY_WRITE, this.#briefly)),
    );
    return (await Promise.all(tries)).some(Boolean);
  }

  /** Runs a write. It waits a minute for a leader, since only a later step might bring one back: DRILL_NO_TARGET. */
  async whenLed(write: (options: CallOptions) => Promise<unknown>): Promise<void> {
    const unsent = AbortSignal.timeout(EXPECTED_WITHIN_MS);
    try {
      await write({ signal: this.signal, unsent });
    } catch (error) {
      throw unsent.aborted ? new Failure('DRILL_NO_TARGET', { target: 'leader' }, { cause: error }) : error;
    }
  }

  /** Writes the drill's own key. After an unknown outcome or a lost leader it writes again, because a second write does no harm there. */
  async write(value: Uint8Array = new Uint8Array()): Promise<void> {
    for (let tried = 1; ; tried++) {
      try {
        await this.whenLed((options) => put(this.client, { key: PROBE_KEY, value }, options));
        return;
      } catch (error) {
        this.#refuseFullDisk();
        const { code } = asFailure(error);
        if ((code !== 'OUTCOME_UNKNOWN' && code !== 'NO_LEADER') || tried === TRIES) throw error;
      }
    }
  }

  /** Writes until etcd has no space left. DRILL_FILL_LIMIT, and as `whenLed` and a put. */
  async fill(): Promise<void> {
    const filler = Buffer.alloc(FILLER_BYTES, '.');
    for (; this.#filledBytes < this.maxFillMib * 2 ** 20; this.#filledBytes += FILLER_BYTES) {
      const failure = await this.write(filler).then(() => null, asFailure);
      if (failure?.code === 'NO_SPACE') return;
      if (failure) throw failure;
    }
    throw new Failure('DRILL_FILL_LIMIT', { mib: this.maxFillMib });
  }

  /** Makes the disk of a node fail, until its process ends. */
  async failDisk(node: string): Promise<void> {
    const state = this.cluster.nodes.find(({ name }) => name === node)?.state;
    await this.clusters.onData(this.id, node, 'failDisk');
    if (state && 'pid' in state) this.#doomed.add(state.pid);
    this.timeline.add({
      at: Date.now() * 1000,
      node,
      what: { kind: 'damaged', how: 'failDisk' },
      line: null,
    });
  }

  /** Kills the nodes that still run on a failing disk. Otherwise they could crash after the final restart. */
  async endFailingDisks(): Promise<void> {
    for (const { name, state } of this.cluster.nodes)
      if ('pid' in state && this.#doomed.has(state.pid))
        await succeeds(this.clusters.killNode(this.id, name));
  }

  async #until(isTrue: () => boolean | Promise<boolean>): Promise<boolean> {
    for (const end = performance.now() + EXPECTED_WITHIN_MS; performance.now() < end;) {
      this.signal.throwIfAborted();
      if (await isTrue()) return true;
      await pause(LOOK_EVERY_MS, this.signal);
    }
    return false;
  }
}

/** Whether a call is answered without an expected failure. */
export async function succeeds(call: Promise<unknown>): Promise<boolean> {
  try {
    await call;
    return true;
  } catch (error) {
    if (isFailure(error)) return false;
    throw error;
  }
}
