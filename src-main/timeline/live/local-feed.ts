import { reachedBy } from '@shared/contract/links';
import type { Cluster } from '@shared/contract/local';
import type { NodeState } from '@shared/contract/nodes';
import { type MembersState, votersOf } from '@shared/contract/members';
import { CLUSTER, type Happening } from '@shared/contract/moments';
import { quorumOf } from '@shared/etcd/quorum';
import { type Disposable, DisposableStore } from '../../base/lifecycle';
import type { Live } from '../../base/live';
import type { Entry } from '../../logs/entry';
import type { NodeLog } from '../../logs/node-log';
import { LogReader } from '../../raft/log-reader';
import {
  type Became,
  followLags,
  followUnlogged,
  type RecordMoment,
  type TimelineSink,
  momentRecorder,
} from './status-feed';

/** Feeds the timeline of a local cluster with its nodes' logs, and with what no log has: a killed node writes nothing. */
export class LocalFeed implements Disposable {
  readonly #timeline: TimelineSink;
  readonly #tell: RecordMoment;
  readonly #members: Live<MembersState>;
  readonly #logOf: (node: string) => NodeLog;
  readonly #store = new DisposableStore();
  readonly #logs = new Map<string, NodeLog>();
  readonly #roles = new Map<string, Became>();
  /** The nodes that each node was last told not to reach. */
  readonly #unreached = new Map<string, string>();
  #cluster: Cluster | null = null;

  constructor(timeline: TimelineSink, members: Live<MembersState>, logOf: (node: string) => NodeLog) {
    this.#timeline = timeline;
    this.#tell = momentRecorder(timeline);
    this.#members = members;
    this.#logOf = logOf;
    this.#store.add(followLags(members, this.#tell));
    this.#store.add(followUnlogged(members, this.#roles, this.#tell));
  }

  /** The logs of all nodes, read up to now. Those of nodes that never ran in this app are not read before. */
  async logs(): Promise<readonly NodeLog[]> {
    const unread = this.#cluster?.nodes.filter(({ name }) => !this.#logs.has(name)) ?? [];
    for (const { name } of unread) this.#follow(name);
    const logs = [...this.#logs.values()];
    await Promise.all(logs.map((log) => log.flush()));
    for (const { name, state } of this.#cluster?.nodes ?? []) {
      const log = unread.some((node) => node.name === name) ? this.#logs.get(name) : undefined;
      const last = log?.entry(log.next - 1);
      if (last && !('pid' in state)) this.#tell(name, { kind: 'unseen', why: 'log-ends' }, last.order);
    }
    return logs;
  }

  /** Takes each state of the cluster. */
  take(cluster: Cluster): void {
    const before = this.#cluster;
    this.#cluster = cluster;
    if (before === cluster) return;
    for (const { name, state } of cluster.nodes) {
      if ('pid' in state) this.#follow(name);
      const was = before?.nodes.find((node) => node.name === name)?.state;
      const change = changeOf(was ?? { kind: 'stopped' }, state);
      if (change)
        this.#tell(name, change.what, change.at === undefined ? undefined : Date.parse(change.at) * 1000);
    }
    if (!before) return;
    for (const { name } of before.nodes) {
      if (cluster.nodes.some((node) => node.name === name)) continue;
      this.#unreached.delete(name);
      this.#tell(name, { kind: 'removed' });
    }
    this.#takeFaults(before, cluster);
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }

  #follow(node: string): void {
    const log = this.#logOf(node);
    if (this.#logs.get(node) === log) return;
    this.#logs.set(node, log);
    const reader = new LogReader(node);
    let before: Entry | undefined;
    const read = (seq: number) => {
      const entry = log.entry(seq);
      if (!entry) return;
      const moment = reader.read(entry.row, entry.order);
      if (reader.memberId !== null) this.#timeline.name(reader.memberId, node);
      // Nobody knows when such a line was written, so it tells nothing.
      if (entry.isDisplaced && before?.isDisplaced === false)
        this.#tell(node, { kind: 'unseen', why: 'log-ends' }, before.order);
      if (entry.row.at !== null) before = entry;
      if (moment?.what.kind === 'became') this.#roles.set(node, moment.what);
      // The app knows why a connection broke, and tells that instead.
      const isOfLink = moment?.what.kind === 'disconnects' || moment?.what.kind === 'cannot-connect';
      if (moment && !entry.isDisplaced && !isOfLink) this.#timeline.add(moment);
    };
    for (let seq = log.first; seq < log.next; seq++) read(seq);
    this.#store.add(log.onRecord(({ seq }) => read(seq)));
  }

  #takeFaults(before: Cluster, now: Cluster): void {
    const only = (one: Cluster, other: Cluster) =>
      one.faults.filter(({ id }) => other.faults.every((each) => each.id !== id));
    const [over, begun] = [only(before, now), only(now, before)];
    if (over.length + begun.length === 0 && before.nodes.length === now.nodes.length) return;
    const at = (begun[0] ? Date.parse(begun[0].at) : Date.now()) * 1000;
    for (const { fault } of over) this.#tell(CLUSTER, { kind: 'fault', fault, isOver: true }, at);
    for (const { fault } of begun) this.#tell(CLUSTER, { kind: 'fault', fault, isOver: false }, at);
    const names = now.nodes.map(({ name }) => name);
    const voters = votersOf(this.#members.value)?.map(({ node }) => node) ?? names;
    const faults = now.faults.map(({ fault }) => fault);
    for (const [node, reached] of reachedBy(faults, names)) {
      const unreached = names.filter((name) => !reached.includes(name)).join();
      if (unreached === (this.#unreached.get(node) ?? '')) continue;
      this.#unreached.set(node, unreached);
      const lost = voters.filter(
        (voter) => voter !== null && names.includes(voter) && !reached.includes(voter),
      );
      const isCutOff = voters.length - lost.length < quorumOf(voters.length);
      this.#tell(node, { kind: 'reaches', others: reached.length - 1, of: names.length - 1, isCutOff }, at);
    }
  }
}

/** What happened between two states of a process, and when if not now; null for what its log tells better, or what is no news. */
function changeOf(
  before: NodeState,
  now: NodeState,
): { readonly what: Happening; readonly at?: string } | null {
  if (now.kind === 'paused')
    return before.kind === 'paused' ? null : { what: { kind: 'pauses' }, at: now.since };
  if (!('pid' in before)) return null;
  switch (now.kind) {
    case 'crashed':
      return { what: { kind: 'ends', how: now.byUs ? 'killed' : 'crashed' }, at: now.at };
    case 'exited':
      return { what: { kind: 'ends', how: 'exited' }, at: now.at };
    case 'stopped':
      return { what: { kind: 'ends', how: 'stopped' } };
    case 'starting':
    case 'up':
    case 'unhealthy':
      return before.kind === 'paused' ? { what: { kind: 'resumes' } } : null;
    case 'stopping':
    case 'failed':
      return null;
  }
}
