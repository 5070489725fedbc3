import { isDeepStrictEqual } from 'node:util';
import { errorText } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { type Live, LiveValue } from '../../base/live';
import type { Log } from '../../base/log';
import type { Launcher } from '../../base/programs/launcher';
import { Backoff } from '../../base/scheduling/backoff';
import { portHolder } from '../process/port-holder';
import type { RelayOrder, RelayPlan, RelayReport } from '../relay/protocol';
import type { ClientFault, TrafficReport } from '../relay/traffic/report';
import { RelayChannel } from './relay-channel';
import { TrafficFollower } from './traffic-follower';

export interface RelayOptions {
  /** The cluster's folder. */
  readonly folder: string;
  readonly launcher: Launcher;
  readonly log: Log;
}

/**
 * Keeps a cluster's relay process in step with a plan. It adopts a relay that runs, starts one when the plan has a node,
 * replaces one that ends, and lets it end when the plan has no node.
 */
export class RelayKeeper implements Disposable {
  readonly #plan: () => RelayPlan;
  readonly #options: RelayOptions;
  readonly #backoff = new Backoff();
  readonly #clientFaults = new LiveValue<readonly ClientFault[]>([]);
  #channel: RelayChannel | null = null;
  /** The plan that the relay was last given; null when it may not have it. */
  #sent: RelayPlan | null = null;
  #turn: Promise<void> = Promise.resolve();
  #retry: ReturnType<typeof setTimeout> | undefined;
  #problem: string | null = null;
  #taken: ReadonlyMap<number, number | null> = new Map();
  #reports = 0;
  #isDisposed = false;

  constructor(plan: () => RelayPlan, options: RelayOptions) {
    this.#plan = plan;
    this.#options = options;
  }

  /** Why the last update failed, in the system's words; null when it worked. */
  get problem(): string | null {
    return this.#problem;
  }

  /** The planned ports that other programs have, with the PID of each; null where the system hides it. */
  get taken(): ReadonlyMap<number, number | null> {
    return this.#taken;
  }

  get clientFaults(): Live<readonly ClientFault[]> {
    return this.#clientFaults;
  }

  /** See `TrafficFollower`. */
  followTraffic(listener: (report: TrafficReport) => void): Disposable {
    return new TrafficFollower(this.#options.folder, listener);
  }

  /** Resolves when the relay has carried out the current plan, and the order. Never fails: it sets `problem`, and keeps trying. */
  update(order?: RelayOrder): Promise<void> {
    return this.#inTurn(() =>
      this.#apply(order).then(
        () => this.#setProblem(null),
        (error: unknown) => {
          this.#setProblem(errorText(error));
          this.#updateSoon();
        },
      ),
    );
  }

  /** Disconnects after a last update. The relay goes on for as long as its nodes live. */
  dispose(): Promise<void> {
    void this.update();
    return this.#inTurn(() => {
      this.#isDisposed = true;
      clearTimeout(this.#retry);
      return this.#disconnect();
    });
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    this.#turn = this.#turn.then(() => (this.#isDisposed ? undefined : work()));
    return this.#turn;
  }

  async #apply(order: RelayOrder | undefined): Promise<void> {
    const plan = this.#plan();
    if (!order && isDeepStrictEqual(plan, this.#sent)) return;
    this.#sent = plan;
    const { folder, launcher } = this.#options;
    const reported = ({ taken, clientFaults }: RelayReport) => {
      void this.#noteTaken(taken);
      this.#noteClientFaults(clientFaults);
    };
    const ask = async (channel: RelayChannel | null) =>
      channel !== null && this.#use(channel).ask({ plan, order, pid: process.pid });
    // A relay that is found can be just ending.
    const isDone = (await ask(this.#channel)) || (await ask(await RelayChannel.find(folder, reported)));
    if (plan.nodes.length === 0) await this.#disconnect();
    else if (!isDone && !(await ask(await RelayChannel.start(folder, launcher, reported))))
      throw new Error('ECONNRESET');
  }

  #use(channel: RelayChannel): RelayChannel {
    if (channel === this.#channel) return channel;
    this.#channel = channel;
    void channel.closed.then(() => {
      if (channel !== this.#channel) return;
      this.#noteClientFaults([]);
      this.#options.log.warn('a relay ended', { folder: this.#options.folder });
      this.#channel = null;
      this.#updateSoon();
    });
    return channel;
  }

  async #disconnect(): Promise<void> {
    const channel = this.#channel;
    this.#channel = null;
    await channel?.end();
    this.#noteClientFaults([]);
  }

  #updateSoon(): void {
    clearTimeout(this.#retry);
    this.#sent = null;
    this.#retry = setTimeout(() => void this.update(), this.#backoff.next());
  }

  #setProblem(reason: string | null): void {
    const { folder, log } = this.#options;
    if (reason !== null && reason !== this.#problem) log.error('a relay did not start', { folder, reason });
    this.#problem = reason;
  }

  #noteClientFaults(faults: readonly ClientFault[]): void {
    if (!isDeepStrictEqual(faults, this.#clientFaults.value)) this.#clientFaults.value = faults;
  }

  /** Finding a holder takes a while, so a later report can overtake this one. */
  async #noteTaken(ports: readonly number[]): Promise<void> {
    const report = ++this.#reports;
    const holders = await Promise.all(
      ports.map(async (port) => [port, this.#taken.get(port) ?? (await portHolder(port))] as const),
    );
    if (report === this.#reports) this.#taken = new Map(holders);
  }
}
