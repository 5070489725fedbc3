import { isDeepStrictEqual } from 'node:util';
import type { ClientLinks } from './client-links';
import { GuardedPort } from './guarded-port';
import { isAlive } from './is-alive';
import { cutLargeLog } from './log-limit';
import { PeerLinks } from './peer-links';
import type { NodePlan, PortPlan, RelayOrder, RelayPlan } from './protocol';

/** Holds the ports of a cluster's living nodes, applies the faults on their links, and limits their logs. */
export class Relay {
  readonly #ports = new Map<number, GuardedPort>();
  readonly #links = new PeerLinks((port) => this.#ports.has(port));
  readonly #clients: ClientLinks;
  #nodes: readonly NodePlan[] = [];
  #isShared = false;
  /** Ports are opened and closed in turn. */
  #turn: Promise<void> = Promise.resolve();
  #taken: readonly number[] = [];

  constructor(clients: ClientLinks) {
    this.#clients = clients;
  }

  get hasNodes(): boolean {
    return this.#nodes.length > 0;
  }

  /** The ports that it could not get at the last try. */
  get taken(): readonly number[] {
    return this.#taken;
  }

  /** Replaces the plan. Connections stay unless the plan ends them. */
  async apply({ nodes, rules, isShared }: RelayPlan): Promise<void> {
    const wasShared = this.#isShared;
    this.#isShared = isShared;
    this.#nodes = nodes;
    this.#links.setRules(rules);
    await this.#updatePorts();
    if (wasShared && !isShared)
      await Promise.all([...this.#ports.values()].map((port) => port.shutOutOthers()));
  }

  /** Frees the ports of nodes that have ended, tries again for those that were taken, and cuts large logs. */
  async check(): Promise<void> {
    await this.#updatePorts();
    for (const { logFile } of this.#nodes) cutLargeLog(logFile);
  }

  /** Gives up on the nodes that an engine was about to start when it went away. */
  forgetUnstarted(): void {
    this.#nodes = this.#nodes.filter(({ pid }) => pid !== null);
  }

  async carryOut(order: RelayOrder): Promise<void> {
    if (order.kind === 'drop') this.#links.drop(order.between);
    else await this.#clients.carryOut(order);
  }

  #updatePorts(): Promise<void> {
    this.#turn = this.#turn.then(async () => {
      this.#nodes = this.#nodes.filter(({ pid }) => pid === null || isAlive(pid));
      const wanted = this.#nodes.flatMap(({ ports }) => ports);
      for (const [number, port] of this.#ports) {
        if (wanted.some((plan) => isDeepStrictEqual(plan, port.plan))) continue;
        port.close();
        this.#ports.delete(number);
      }
      const ports = wanted.map((plan) => this.#ports.get(plan.port) ?? this.#add(plan));
      await Promise.all(ports.map((port) => port.open()));
      this.#taken = ports.filter(({ isOpen }) => !isOpen).map(({ plan }) => plan.port);
    });
    return this.#turn;
  }

  #add(plan: PortPlan): GuardedPort {
    const isShared = () => this.#isShared;
    const port = new GuardedPort(
      plan,
      plan.kind === 'client'
        ? { isShared, forward: (socket, dial) => this.#clients.forward(socket, plan.port, dial) }
        : {
            isShared,
            isUnwanted: (socket) => this.#links.isCut(socket, plan.port),
            forward: (socket, dial) => this.#links.forward(socket, plan.port, dial),
          },
    );
    this.#ports.set(plan.port, port);
    return port;
  }
}
