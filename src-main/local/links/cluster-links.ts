import { randomUUID } from 'node:crypto';
import type { FailureValue } from '@shared/contract/base/failures';
import type { LastingFault, LinkFault } from '@shared/contract/links';
import { Failure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { type Live, waitAtMost } from '../../base/live';
import { makeNodeFolder } from '../data/folders';
import type { LocalNode } from '../node/node';
import { chooseListening } from '../process/listening';
import type { Listening } from '../process/plan';
import type { ClusterRecord } from '../record/record';
import type { ClientOrder, RelayPlan } from '../relay/protocol';
import type { ClientFault, TrafficReport } from '../relay/traffic/report';
import { rulesOf, withoutNode } from './faults';
import { nodePlan } from './node-plan';
import { RelayKeeper, type RelayOptions } from './relay-keeper';

/** How long a change of the faults waits until it is saved for the next engine. Milliseconds. */
const SAVE_MS = 1000;

/** What it needs of its cluster. */
interface Linked {
  readonly nodes: readonly LocalNode[];
  readonly record: () => Pick<ClusterRecord, 'isShared' | 'faults'>;
  /** Shows the faults at once, and resolves when they are saved. Never fails. */
  readonly setFaults: (faults: LastingFault[]) => Promise<void>;
}

/** The ports of a cluster's nodes, and the faults on the links between them. The cluster's relay carries out both. */
export class ClusterLinks implements Disposable {
  readonly #cluster: Linked;
  readonly #relay: RelayKeeper;
  /** The nodes that are about to start, and where they will listen. */
  readonly #starting = new Map<LocalNode, Listening>();
  #closedToPeers: readonly LocalNode[] = [];

  constructor(cluster: Linked, options: RelayOptions) {
    this.#cluster = cluster;
    this.#relay = new RelayKeeper(() => this.#plan(), options);
  }

  get faults(): readonly LastingFault[] {
    return this.#cluster.record().faults ?? [];
  }

  /**
   * Opens the ports of a node that is about to start, and returns where its etcd is to listen. Call `launched` afterwards, also
   * when the start failed. Throws NO_FREE_PORTS, RELAY_FAILED, and as `makeNodeFolder`.
   */
  async open(node: LocalNode): Promise<Listening> {
    // If the folder is gone or closed, this says so better than the relay's exit code.
    makeNodeFolder(node.folder);
    const listening = await chooseListening(node.record, node.protection.security);
    this.#starting.set(node, listening);
    await this.#relay.update();
    const detail = this.#relay.problem;
    if (detail !== null) throw new Failure('RELAY_FAILED', { node: node.name, detail });
    return listening;
  }

  /** Keeps the peer ports of these nodes closed during `work`, which starts them. */
  async withPeerPortsClosed<T>(nodes: readonly LocalNode[], work: () => Promise<T>): Promise<T> {
    this.#closedToPeers = nodes;
    try {
      return await work();
    } finally {
      this.#closedToPeers = [];
      await this.update();
    }
  }

  /** Closes the ports of those of these nodes that got no process. */
  launched(nodes: readonly LocalNode[]): Promise<void> {
    for (const node of nodes) this.#starting.delete(node);
    return this.update();
  }

  /** Resolves when only the nodes that live have their ports. Without any, all faults are over. Never fails. */
  update(): Promise<void> {
    if (this.faults.length > 0 && !this.#cluster.nodes.some(({ lives }) => lives))
      void this.#cluster.setFaults([]);
    return this.#relay.update();
  }

  /** The failure of a node that runs while another program has one of its ports; else null. A single node needs no peer port. */
  failureOf({ name, record: { clientPort, peerPort } }: LocalNode): FailureValue | null {
    const { taken } = this.#relay;
    const needed = this.#cluster.nodes.length === 1 ? [clientPort] : [clientPort, peerPort];
    const port = needed.find((each) => taken.has(each));
    if (port === undefined) return null;
    return new Failure('NODE_PORT_TAKEN', { node: name, port, by: null, pid: taken.get(port) ?? null }).value;
  }

  /** Adds a fault to those that last; returns its ID. Throws NOT_FOUND, NODE_UNPROTECTED. */
  async disturb(fault: LinkFault): Promise<string> {
    this.#relayed(namesIn(fault));
    const added = { id: randomUUID(), at: new Date().toISOString(), fault };
    await this.#set([...this.faults, added]);
    return added.id;
  }

  /** Ends one fault, or all (null). One that is over already is no error. */
  async heal(id: string | null): Promise<void> {
    const left = id === null ? [] : this.faults.filter((each) => each.id !== id);
    if (left.length !== this.faults.length) await this.#set(left);
  }

  /** Takes a node that was removed out of all faults: the next new node gets its name and its ports. */
  forget({ name }: LocalNode): Promise<void> {
    return this.#set(
      this.faults.flatMap((lasting) => {
        const fault = withoutNode(lasting.fault, name);
        return fault ? [{ ...lasting, fault }] : [];
      }),
    );
  }

  /** Closes the connections between two nodes once; etcd connects again. Throws NOT_FOUND, NODE_UNPROTECTED. */
  async drop(one: string, other: string): Promise<void> {
    const [from, to] = this.#relayed([one, other]);
    if (from && to)
      await this.#relay.update({ kind: 'drop', between: [from.record.peerPort, to.record.peerPort] });
  }

  get clientFaults(): Live<readonly ClientFault[]> {
    return this.#relay.clientFaults;
  }

  /** Resolves when the relay has carried it out. A process that has ended, or a cluster that is stopped, is no error. */
  orderForClient(order: ClientOrder): Promise<void> {
    return this.#relay.update(order);
  }

  followTraffic(listener: (report: TrafficReport) => void): Disposable {
    return this.#relay.followTraffic(listener);
  }

  /** The relay stays for as long as a node lives. */
  dispose(): Promise<void> {
    return this.#relay.dispose();
  }

  /** The nodes with these names, when all links go through the relay. Throws NOT_FOUND, NODE_UNPROTECTED. */
  #relayed(names: readonly string[]): readonly LocalNode[] {
    const named = names.map((name) => {
      const node = this.#cluster.nodes.find((each) => each.name === name);
      if (!node) throw new Failure('NOT_FOUND', { what: 'node', name });
      return node;
    });
    const older = this.#cluster.nodes.find(({ isUnprotected }) => isUnprotected);
    if (older) throw new Failure('NODE_UNPROTECTED', { node: older.name });
    return named;
  }

  async #set(faults: LastingFault[]): Promise<void> {
    // The timeline dates a heal by this call, so it comes before the links change.
    const saved = this.#cluster.setFaults(faults);
    await Promise.all([this.#relay.update(), waitAtMost(saved, SAVE_MS)]);
  }

  #plan(): RelayPlan {
    const { nodes, record } = this.#cluster;
    const planned = nodes.flatMap((node) => {
      const listening = node.listening ?? this.#starting.get(node);
      if (!listening) return [];
      const plan = nodePlan(node, listening);
      const isClosed = this.#closedToPeers.includes(node);
      return { ...plan, ports: plan.ports.filter(({ kind }) => !isClosed || kind !== 'peer') };
    });
    return {
      nodes: planned.filter(({ ports }) => ports.length > 0),
      rules: rulesOf(
        this.faults.map(({ fault }) => fault),
        nodes.map((node) => node.record),
      ),
      isShared: record().isShared ?? false,
    };
  }
}

function namesIn(fault: LinkFault): readonly string[] {
  if (fault.kind === 'cut-off') return [fault.node];
  return fault.kind === 'split' ? fault.groups.flat() : [fault.from, fault.to];
}
