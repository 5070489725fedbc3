import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { type Dial, NodeDialer } from './node-dialer';
import type { PortPlan } from './protocol';
import { isFromUserOrRoot } from './same-user';

interface Guard {
  /** Whether other users may connect. */
  readonly isShared: () => boolean;
  /**
   * Whether a connection is to be closed whoever opened it. Nodes redial a cut link hundreds of times a second, and checking
   * the user each time would keep a core busy.
   */
  readonly isUnwanted?: (socket: Socket) => Promise<boolean>;
  /** Takes over a connection that was admitted. The connection stays paused until this is done. */
  readonly forward: (socket: Socket, dial: Dial) => void | Promise<void>;
}

/** A node's port on 127.0.0.1. It passes nothing on from a connection until it knows who opened it. */
export class GuardedPort {
  readonly plan: PortPlan;
  readonly #guard: Guard;
  readonly #dialer: NodeDialer;
  readonly #sockets = new Set<Socket>();
  // etcd ends its half of a connection first, and then still reads.
  readonly #server = createServer({ allowHalfOpen: true, pauseOnConnect: true, noDelay: true });

  constructor(plan: PortPlan, guard: Guard) {
    this.plan = plan;
    this.#guard = guard;
    this.#dialer = new NodeDialer(plan.listens);
    this.#server.on('connection', (socket) => void this.#admit(socket)).on('error', () => undefined);
  }

  get isOpen(): boolean {
    return this.#server.listening;
  }

  /** Tries to get the port, unless it has it. See `isOpen` for the result. */
  async open(): Promise<void> {
    if (this.isOpen) return;
    await once(this.#server.listen(this.plan.port, '127.0.0.1'), 'listening').catch(() => undefined);
  }

  /** Closes the connections of other users. */
  async shutOutOthers(): Promise<void> {
    await Promise.all([...this.#sockets].map((socket) => this.#closeUnlessOurs(socket)));
  }

  /** Closes all connections, and frees the port at once. */
  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
    this.#dialer.close();
  }

  async #admit(socket: Socket): Promise<void> {
    this.#sockets.add(socket);
    socket.on('error', () => undefined).on('close', () => this.#sockets.delete(socket));
    if (await this.#guard.isUnwanted?.(socket)) socket.destroy();
    else if (!this.#guard.isShared()) await this.#closeUnlessOurs(socket);
    if (socket.destroyed) return;
    await this.#guard.forward(socket, this.#dialer.dial);
    socket.resume();
  }

  async #closeUnlessOurs(socket: Socket): Promise<void> {
    if (!(await isFromUserOrRoot(socket))) socket.destroy();
  }
}
