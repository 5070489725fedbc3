import { createServer, type Server } from 'node:net';
import { systemErrorCode } from '../../base/failure';
import { flapAt } from './flap';
import type { LinkAnswer, LinkRequest, LinkRule, LinkTask, Place } from './protocol';
import { Relay, type Way } from './relay';

/** The connections to one node, at most: each takes two of the files that the app may open. Eight others need some fifty. */
const MOST_CONNECTIONS = 200;

interface Door {
  readonly server: Server;
  readonly relays: Set<Relay>;
}

/** Where requests come from, and answers go to: a thread's port. */
export interface Desk {
  on(event: 'message', listener: (request: LinkRequest) => void): void;
  postMessage(answer: LinkAnswer): void;
}

/**
 * Stands before the peer port of each node, passes on what the others send it, and disturbs that as it is told. Has no
 * state that outlives it: the rules are the engine's.
 */
export class Carrier {
  readonly #doors = new Map<number, Door>();
  #rules: ReadonlyMap<string, LinkRule> = new Map();
  /** The next moment at which a link goes up or down. */
  #flap: ReturnType<typeof setTimeout> | undefined;

  constructor(desk: Desk) {
    desk.on('message', ({ id, task }) => {
      this.#do(task).then(
        () => desk.postMessage({ id, error: null }),
        (error: unknown) => desk.postMessage({ id, error: systemErrorCode(error) ?? String(error) }),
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
        this.#obey();
        return;
      case 'drop':
        for (const relay of this.#relays())
          if (relay.way && task.between.includes(relay.way.from) && task.between.includes(relay.way.to))
            relay.close();
    }
  }

  #open(port: number, listens: Place): Promise<void> {
    const relays = new Set<Relay>();
    const ruleOf = (way: Way) => this.#ruleOf(way);
    // etcd ends its half of a connection first, and then still reads.
    const server = createServer({ allowHalfOpen: true }, (inbound) => {
      const relay = new Relay(inbound, { port, listens, ruleOf });
      relays.add(relay);
      inbound.once('close', () => relays.delete(relay));
      if (relays.size > MOST_CONNECTIONS) this.#makeRoom(relays);
    });
    this.#doors.set(port, { server, relays });
    return new Promise((resolve, reject) => {
      server.once('error', (error) => {
        this.#doors.delete(port);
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
      const sender = relay.sender !== null && this.#doors.has(relay.sender) ? relay.sender : null;
      bySender.set(sender, [...(bySender.get(sender) ?? []), relay]);
    }
    const [most = []] = [...bySender.values()].sort((one, other) => other.length - one.length);
    const [oldest] = most;
    if (!oldest) return;
    relays.delete(oldest);
    oldest.close();
  }

  async #close(port: number): Promise<void> {
    const door = this.#doors.get(port);
    if (!door) return;
    this.#doors.delete(port);
    const closed = new Promise<void>((resolve) => door.server.close(() => resolve()));
    for (const relay of door.relays) relay.close();
    await closed;
  }

  /** Lets all connections follow the rules now, and again whenever a link goes up or down. */
  #obey(): void {
    for (const relay of this.#relays()) relay.obey();
    clearTimeout(this.#flap);
    const now = performance.now();
    const left = [...this.#rules.values()].flatMap(({ flap }) => (flap ? [flapAt(flap, now).left] : []));
    if (left.length > 0) this.#flap = setTimeout(() => this.#obey(), Math.min(...left)).unref();
  }

  #ruleOf(way: Way): LinkRule | null {
    const rule = this.#rules.get(nameOf(way)) ?? null;
    return rule?.flap && flapAt(rule.flap, performance.now()).isDown ? { ...rule, cut: true } : rule;
  }

  #relays(): readonly Relay[] {
    return [...this.#doors.values()].flatMap(({ relays }) => [...relays]);
  }
}

function nameOf({ from, to }: Way): string {
  return `${from}>${to}`;
}
