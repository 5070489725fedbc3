import type { Socket } from 'node:net';
import { flapAt } from './flap';
import type { Dial } from './node-dialer';
import { type Direction, directionOf, PeerConnection } from './peer-connection';
import type { LinkRule, RuledLink } from './protocol';
import { readHead } from './request-head';

/** The most connections to one node. Each uses two file descriptors; eight peers need about fifty connections. */
const MAX_CONNECTIONS = 200;
/** etcd sends its request right after it connects. Milliseconds. */
const PEEK_MS = 50;

/** The connections between the nodes of a cluster, and the faults on them. Nodes go by their peer ports. */
export class PeerLinks {
  readonly #isNode: (port: number) => boolean;
  readonly #byNode = new Map<number, Set<PeerConnection>>();
  #rules: ReadonlyMap<string, LinkRule> = new Map();
  /** The next moment at which a link goes up or down. */
  #flap: ReturnType<typeof setTimeout> | undefined;

  constructor(isNode: (port: number) => boolean) {
    this.#isNode = isNode;
  }

  /** Whether the first request of a new connection is for a link that is cut. Leaves the socket paused, with all its bytes. */
  async isCut(socket: Socket, port: number): Promise<boolean> {
    if (this.#rules.size === 0) return false;
    try {
      const head = readHead(await peek(socket));
      const direction = head && directionOf(head, port);
      return direction !== null && this.#ruleOf(direction)?.cut === true;
    } catch {
      // `PeerConnection` refuses it.
      return false;
    }
  }

  /** Forwards a connection to the node at `port`, until it closes. */
  forward(socket: Socket, port: number, dial: Dial): void {
    const connections = this.#byNode.get(port) ?? new Set();
    const connection = new PeerConnection(socket, { port, dial, ruleOf: (way) => this.#ruleOf(way) });
    this.#byNode.set(port, connections.add(connection));
    socket.once('close', () => connections.delete(connection));
    if (connections.size > MAX_CONNECTIONS) this.#makeRoom(connections);
  }

  /** Replaces all rules. */
  setRules(links: readonly RuledLink[]): void {
    this.#rules = new Map(links.map((link) => [nameOf(link), link.rule]));
    this.#applyRules();
  }

  /** Closes the connections in both directions between two nodes once. */
  drop(between: readonly number[]): void {
    for (const connection of this.#all()) {
      const { direction } = connection;
      if (direction && between.includes(direction.from) && between.includes(direction.to)) connection.close();
    }
  }

  /**
   * Closes the oldest connection of whoever has most, so that a node always gets in: whoever is admitted can open some, in the
   * name of a node, too. A node that we do not know counts as nobody.
   */
  #makeRoom(connections: Set<PeerConnection>): void {
    const bySender = new Map<number | null, PeerConnection[]>();
    for (const each of connections) {
      const sender = each.sender !== null && this.#isNode(each.sender) ? each.sender : null;
      bySender.set(sender, [...(bySender.get(sender) ?? []), each]);
    }
    const [max = []] = [...bySender.values()].sort((one, other) => other.length - one.length);
    const [oldest] = max;
    if (!oldest) return;
    connections.delete(oldest);
    oldest.close();
  }

  /** Applies the rules to all connections now, and again whenever a link goes up or down. */
  #applyRules(): void {
    for (const connection of this.#all()) connection.applyRules();
    clearTimeout(this.#flap);
    const now = performance.now();
    const left = [...this.#rules.values()].flatMap(({ flap }) => (flap ? [flapAt(flap, now).left] : []));
    if (left.length > 0) this.#flap = setTimeout(() => this.#applyRules(), Math.min(...left)).unref();
  }

  #ruleOf(direction: Direction): LinkRule | null {
    const rule = this.#rules.get(nameOf(direction)) ?? null;
    return rule?.flap && flapAt(rule.flap, performance.now()).isDown ? { ...rule, cut: true } : rule;
  }

  #all(): readonly PeerConnection[] {
    return [...this.#byNode.values()].flatMap((connections) => [...connections]);
  }
}

function nameOf({ from, to }: Direction): string {
  return `${from}>${to}`;
}

/** The first bytes of a paused socket; none if they do not come at once. */
function peek(socket: Socket): Promise<Buffer> {
  return new Promise((resolve) => {
    const done = (bytes: Buffer) => {
      clearTimeout(timer);
      socket.off('data', done).pause();
      if (bytes.length > 0) socket.unshift(bytes);
      resolve(bytes);
    };
    const timer = setTimeout(done, PEEK_MS, Buffer.alloc(0));
    socket.on('data', done).resume();
  });
}
