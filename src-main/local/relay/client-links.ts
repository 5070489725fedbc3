import type { Socket } from 'node:net';
import { ClientConnection } from './client-connection';
import { isAlive } from './is-alive';
import type { Dial } from './node-dialer';
import type { Opener } from './opener-finder';
import type { ClientOrder } from './protocol';
import type { ClientFault } from './traffic/report';
import { Tap } from './traffic/tap';
import { type News, TrafficLog } from './traffic/traffic-log';

interface Link {
  readonly socket: Socket;
  readonly connection: ClientConnection;
  readonly tap: Tap;
  /** Set when its process is first asked for. */
  naming?: Promise<void>;
  pid?: number;
}

/**
 * The connections of a cluster's clients, and the faults of their processes. Finding a process takes milliseconds, so it is
 * done only for a connection with watches or leases, while somebody follows, and while a process has a fault.
 */
export class ClientLinks {
  readonly #log = new TrafficLog();
  readonly #find: (socket: Socket) => Promise<Opener>;
  readonly #links = new Set<Link>();
  readonly #faults = new Map<number, ClientFault>();
  /** The searches that are under way, also for connections that have ended. */
  readonly #namings = new Set<Promise<void>>();
  /** How many followers and orders wait for the names of all connections. */
  #waiting = 0;

  constructor(find: (socket: Socket) => Promise<Opener>) {
    this.#find = find;
  }

  get faults(): readonly ClientFault[] {
    return [...this.#faults.values()];
  }

  /** Takes over a paused connection to a node's client port. If its process matters, it waits until that is found. */
  async forward(socket: Socket, port: number, dial: Dial): Promise<void> {
    // A short program could have ended before it is found, and one that is cut off must not get a call through.
    const isWanted = this.#log.isFollowed || this.#waiting > 0 || this.#faults.size > 0;
    const opener = isWanted ? await this.#find(socket) : undefined;
    if (socket.destroyed) return;
    if (opener && opener !== 'quorate' && this.#faults.get(opener.pid)?.trouble.kind === 'cut') {
      socket.resetAndDestroy();
      return;
    }
    const tap = new Tap(this.#log, port, () => this.#name(link));
    const link: Link = { socket, tap, connection: new ClientConnection(socket, dial, tap) };
    this.#links.add(link);
    socket.on('close', () => this.#links.delete(link));
    if (opener === undefined) return;
    link.naming = Promise.resolve();
    this.#named(link, opener);
  }

  /** Resolves once all connections have their names. Call `unfollow` afterwards. */
  follow(): Promise<News> {
    return this.#whenAllNamed(() => this.#log.follow());
  }

  unfollow(news: News): void {
    this.#log.unfollow(news);
  }

  carryOut(order: ClientOrder): Promise<void> {
    return this.#whenAllNamed(() => {
      const { kind, pid } = order;
      if (kind === 'disturb') this.#faults.set(pid, { pid, at: Date.now(), trouble: order.trouble });
      else if (pid === null) this.#faults.clear();
      else if (kind === 'heal') this.#faults.delete(pid);
      for (const link of this.#links) {
        if (kind !== 'reset') this.#applyFault(link);
        else if (link.pid === pid) link.connection.reset();
      }
    });
  }

  /** Ends the faults of processes that have ended, before another process gets the PID. */
  checkFaults(): void {
    for (const pid of this.#faults.keys()) if (!isAlive(pid)) this.#faults.delete(pid);
  }

  forgetOld(): void {
    this.#log.forgetOld();
  }

  async #whenAllNamed<T>(work: () => T): Promise<T> {
    this.#waiting++;
    for (const link of this.#links) this.#name(link);
    await Promise.all(this.#namings);
    this.#waiting--;
    return work();
  }

  #name(link: Link): void {
    if (link.naming) return;
    const naming = this.#find(link.socket).then((opener) => {
      this.#namings.delete(naming);
      this.#named(link, opener);
    });
    link.naming = naming;
    this.#namings.add(naming);
  }

  #named(link: Link, opener: Opener): void {
    if (opener === 'quorate') {
      link.connection.stopReading();
      return;
    }
    link.tap.name(opener);
    if (opener) link.pid = opener.pid;
    this.#applyFault(link);
  }

  #applyFault({ pid, connection }: Link): void {
    if (pid !== undefined) connection.disturb(this.#faults.get(pid)?.trouble ?? null);
  }
}
