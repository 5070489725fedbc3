import { randomUUID } from 'node:crypto';
import type { FailureValue } from '@shared/contract/base/failures';
import type { LastingFault, LinkFault } from '@shared/contract/links';
import { errorText, Failure } from '../../base/failure';
import type { Log } from '../../base/log';
import type { LocalNode } from '../node/node';
import { peerSocket, takesPeerSocket } from '../process/peer-socket';
import type { ListensAt } from '../record/record';
import { rulesOf, withoutNode } from './faults';
import type { Links } from './links';
import type { ListenAddress } from './protocol';

interface Linked {
  readonly id: string;
  readonly nodes: readonly LocalNode[];
  /** Called before the faults change, which may cause an election. */
  readonly expectChange: () => void;
  /** Called when the faults have changed. */
  readonly changed: () => void;
  readonly log: Log;
}

/**
 * The links between the nodes of one cluster, and their faults. A node that has listened for the others at its peer port
 * since its start has direct links, which cannot be disturbed.
 */
export class ClusterLinks {
  readonly #links: Links;
  readonly #cluster: Linked;
  /** The peer ports that this cluster has opened. Another cluster may have the same ports, and its links must stay. */
  readonly #ports = new Set<number>();
  #faults: readonly LastingFault[] = [];

  constructor(links: Links, cluster: Linked) {
    this.#links = links;
    this.#cluster = cluster;
  }

  get faults(): readonly LastingFault[] {
    return this.#faults;
  }

  /**
   * Routes the links of a node that is about to start through the proxy, and returns where its etcd is to listen. That
   * is a socket where possible, and otherwise a port with TLS. Does not wait until they are open, since etcd tries
   * again. Throws NO_FREE_PORTS.
   */
  async lead(node: LocalNode): Promise<ListensAt> {
    const listensAt = takesPeerSocket(node.folder) ? 'socket' : await this.#links.choosePort();
    // Rules are keyed by port, and this node may be new or have changed its ports.
    await this.#rule();
    this.#open(node, placeOf(node, listensAt, true));
    return listensAt;
  }

  /** Reopens the links of a node that an earlier run of the app started. They have been down since that run ended. */
  adopt(node: LocalNode): void {
    const { listensAt, hasPeerTls = false } = node.record;
    if (listensAt !== undefined) this.#open(node, placeOf(node, listensAt, hasPeerTls));
  }

  /** The failure of a node that runs while another program has its peer port; null when it has none. A single node needs no port. */
  failureOf({ name, record: { peerPort } }: LocalNode): FailureValue | null {
    const pid = this.#links.taken.get(peerPort);
    if (pid === undefined || this.#cluster.nodes.length === 1) return null;
    return new Failure('NODE_PORT_TAKEN', { node: name, port: peerPort, by: null, pid }).value;
  }

  /** Closes the links of a node that has ended, so that its port is free. Without any node, all faults are over. */
  async close(node: LocalNode): Promise<void> {
    // Read now, because the node may get another port meanwhile.
    const { peerPort } = node.record;
    if (!this.#cluster.nodes.some(({ lives }) => lives)) await this.heal(null);
    await (this.#ports.delete(peerPort) ? this.#links.close(peerPort) : this.#links.closed(peerPort));
  }

  closeSoon(node: LocalNode): void {
    this.#inBackground(this.close(node));
  }

  /** Adds a fault to those that last; returns its ID. Throws NOT_FOUND, LINKS_DIRECT. */
  async disturb(fault: LinkFault): Promise<string> {
    this.#led(namesIn(fault));
    const added = { id: randomUUID(), at: new Date().toISOString(), fault };
    await this.#set([...this.#faults, added]);
    return added.id;
  }

  /** Ends one fault, or all (null). One that is over already is no error. */
  async heal(id: string | null): Promise<void> {
    const left = id === null ? [] : this.#faults.filter((each) => each.id !== id);
    if (left.length !== this.#faults.length) await this.#set(left);
  }

  /** Takes a node that was removed out of all faults: the next new node gets its name and its ports. */
  forget({ name }: LocalNode): Promise<void> {
    return this.#set(
      this.#faults.flatMap((lasting) => {
        const fault = withoutNode(lasting.fault, name);
        return fault ? [{ ...lasting, fault }] : [];
      }),
    );
  }

  /** Closes the connections between two nodes once; etcd connects again. Throws NOT_FOUND, LINKS_DIRECT. */
  async drop(one: string, other: string): Promise<void> {
    const [from, to] = this.#led([one, other]);
    if (from && to) await this.#links.drop(from.record.peerPort, to.record.peerPort);
  }

  #open(node: LocalNode, place: ListenAddress): void {
    const { peerPort } = node.record;
    this.#ports.add(peerPort);
    void this.#links.open(peerPort, place);
  }

  /** The nodes with these names, when all links can be disturbed. Throws NOT_FOUND, LINKS_DIRECT. */
  #led(names: readonly string[]): readonly LocalNode[] {
    const named = names.map((name) => {
      const node = this.#cluster.nodes.find((each) => each.name === name);
      if (!node) throw new Failure('NOT_FOUND', { what: 'node', name });
      return node;
    });
    const direct = this.#cluster.nodes.find(({ lives, record }) => lives && record.listensAt === undefined);
    if (direct) throw new Failure('LINKS_DIRECT', { node: direct.name });
    return named;
  }

  async #set(faults: readonly LastingFault[]): Promise<void> {
    this.#cluster.expectChange();
    this.#faults = faults;
    // The timeline dates a heal by this call, so it comes before the links change.
    this.#cluster.changed();
    await this.#rule();
  }

  #rule(): Promise<void> {
    const nodes = this.#cluster.nodes.map(({ name, record: { peerPort } }) => ({ name, peerPort }));
    const faults = this.#faults.map(({ fault }) => fault);
    return this.#links.rule(this.#cluster.id, rulesOf(faults, nodes));
  }

  #inBackground(work: Promise<void>): void {
    work.catch((error: unknown) => {
      this.#cluster.log.error('the links of a node were not led', {
        cluster: this.#cluster.id,
        reason: errorText(error),
      });
    });
  }
}

function placeOf({ folder }: LocalNode, listensAt: ListensAt, hasTls: boolean): ListenAddress {
  if (listensAt === 'socket') return peerSocket(folder);
  return hasTls ? { tlsPort: listensAt } : listensAt;
}

function namesIn(fault: LinkFault): readonly string[] {
  if (fault.kind === 'cut-off') return [fault.node];
  return fault.kind === 'split' ? fault.groups.flat() : [fault.from, fault.to];
}
