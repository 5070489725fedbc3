import { createServer, type Server } from 'node:net';
import { systemErrorCode } from '../../base/failure';
import { flapAt } from './flap';
import type { LinkAnswer, LinkRequest, LinkRule, LinkTask, ListenAddress } from './protocol';
import { Relay, type Direction } from './relay';

/** The most connections to one node. Each uses two file descriptors; eight peers need about fifty connections. */
const MAX_CONNECTIONS = 200;

interface PeerListener {
  readonly server: Server;
  readonly relays: Set<Relay>;
}

/** The worker's end of the message channel: it receives requests and sends answers. */
export interface WorkerPort {
  on(event: 'message', listener: (request: LinkRequest) => void): void;
  postMessage(answer: LinkAnswer): void;
}

/**
 * A TCP proxy in front of each node's peer port, which forwards peer traffic and applies faults to it. The engine owns
 * the rules, so the proxy can be restarted at any time.
 */
export class LinkProxy {
  readonly #listeners = new Map<number, PeerListener>();
  #rules: ReadonlyMap<string, LinkRule> = new Map();
  /** The next moment at which a link goes up or down. */
  #flap: ReturnType<typeof setTimeout> | undefined;

  constructor(parent: WorkerPort) {
    parent.on('message', ({ id, task }) => {
      this.#do(task).then(
        () => parent.postMessage({ id, error: null }),
        (error: unknown) => parent.postMessage({ id, error: systemErrorCode(error) ?? String(error) }),
      );
    });
  }

  async #do(task: LinkTask): Promise<void> {
    switch (task.kind) {
      case 'open':
        await this.#close(task.port);
        await this.#open(task.port, task.listens);
        return;
      case 'close':
        await this.#close(task.port);
        return;
      case 'rule':
        this.#rules = new Map(task.links.map(({ from, to, rule }) => [nameOf({ from, to }), rule]));
        this.#applyRules();
        return;
      case 'drop':
        for (const relay of this.#relays())
          if (
            relay.direction &&
            task.between.includes(relay.direction.from) &&
            task.between.includes(relay.direction.to)
          )
            relay.close();
    }
  }

  #open(port: number, listens: ListenAddress): Promise<void> {
    const relays = new Set<Relay>();
    const ruleOf = (direction: Direction) => this.#ruleOf(direction);
    // etcd ends its half of a connection first, and then still reads.
    const server = createServer({ allowHalfOpen: true }, (inbound) => {
      const relay = new Relay(inbound, { port, listens, ruleOf });
      relays.add(relay);
      inbound.once('close', () => relays.delete(relay));
      if (relays.size > MAX_CONNECTIONS) this.#makeRoom(relays);
    });
    this.#listeners.set(port, { server, relays });
    return new Promise((resolve, reject) => {
      server.once('error', (error) => {
        this.#listeners.delete(port);
        reject(error);
      });
      server.listen(port, '127.0.0.1', resolve);
    });
  }

  /**
   * Closes the oldest connection of whoever has most, so that a node always gets in: every user of the machine can open some,
   * in the name of a node, too. A node that we do not know counts as nobody.
   */
  #makeRoom(relays: Set<Relay>): void {
    const bySender = new Map<number | null, Relay[]>();
    for (const relay of relays) {
      const sender = relay.sender !== null && this.#listeners.has(relay.sender) ? relay.sender : null;
      bySender.set(sender, [...(bySender.get(sender) ?? []), relay]);
    }
    const [max = []] = [...bySender.values()].sort((one, other) => other.length - one.length);
    const [oldest] = max;
    if (!oldest) return;
    relays.delete(oldest);
    oldest.close();
  }

  async #close(port: number): Promise<void> {
    const peerListener = this.#listeners.get(port);
    if (!peerListener) return;
    this.#listeners.delete(port);
    const closed = new Promise<void>((resolve) => peerListener.server.close(() => resolve()));
    for (const relay of peerListener.relays) relay.close();
    await closed;
  }

  /** Applies the rules to all connections now, and again whenever a link goes up or down. */
  #applyRules(): void {
    for (const relay of this.#relays()) relay.applyRules();
    clearTimeout(this.#flap);
    const now = performance.now();
    const left = [...this.#rules.values()].flatMap(({ flap }) => (flap ? [flapAt(flap, now).left] : []));
    if (left.length > 0) this.#flap = setTimeout(() => this.#applyRules(), Math.min(...left)).unref();
  }

  #ruleOf(direction: Direction): LinkRule | null {
    const rule = this.#rules.get(nameOf(direction)) ?? null;
    return rule?.flap && flapAt(rule.flap, performance.now()).isDown ? { ...rule, cut: true } : rule;
  }

  #relays(): readonly Relay[] {
    return [...this.#listeners.values()].flatMap(({ relays }) => [...relays]);
  }
}

function nameOf({ from, to }: Direction): string {
  return `${from}>${to}`;
}
