import { MessageChannel, Worker } from 'node:worker_threads';
import { errorText, systemErrorCode } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import { pause } from '../../base/live';
import type { Log } from '../../base/log';
import { Backoff } from '../../base/scheduling/backoff';
import { portHolder } from '../process/port-holder';
import { findPorts, firstPort } from '../process/ports';
import { LinkProxy } from './link-proxy';
import type { LinkAnswer, LinkRequest, LinkTask, ListenAddress, RuledLink } from './protocol';

export interface LinksOptions {
  /** The built worker script of the proxy. Tests pass null to run it in this thread. */
  readonly thread: string | null;
  readonly log: Log;
}

/** A running proxy, and how to send it requests. */
interface RunningProxy {
  readonly post: (request: LinkRequest) => void;
  readonly end: () => unknown;
}

/** The way to a node. */
interface Link {
  readonly listens: ListenAddress;
  /** Whether a loop is already retrying to open it. */
  isReopening: boolean;
}

interface Waiting {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/** A thread that takes longer than this for a task hangs, and is replaced. Milliseconds. */
const HANGS_AFTER_MS = 30_000;
/** Nodes listen this far from the ports that their clusters show, so that the two do not get in each other's way. */
const FAR = 10_000;

/**
 * The links between the nodes of all clusters, which go through this app so that it can cut them, delay them and slow
 * them down. The proxy runs in its own thread, started with the first link, so that a busy engine does not look like a
 * bad network.
 */
export class Links implements Disposable {
  /** Peer ports that other programs have, with the PID of each; null where the system hides it. */
  readonly taken = new Map<number, number | null>();
  readonly #options: LinksOptions;
  readonly #waiting = new Map<number, Waiting>();
  /** The open links, which are restored when the thread restarts. */
  readonly #open = new Map<number, Link>();
  readonly #rules = new Map<string, readonly RuledLink[]>();
  readonly #listening = new Set<ListenAddress>();
  readonly #closing = new Map<number, Promise<void>>();
  #running: RunningProxy | null = null;
  readonly #ends = new Backoff();
  /** Ends when another thread may start. */
  #rest: Promise<void> = Promise.resolve();
  #last = 0;
  #isDisposed = false;

  constructor(options: LinksOptions) {
    this.#options = options;
  }

  /** Starts the thread, so that the first link does not wait for it. */
  warm(): void {
    this.#proxy();
  }

  /** A port that is free for a node to listen at, given out once until `close`. Throws NO_FREE_PORTS. */
  async choosePort(): Promise<number> {
    const from = firstPort();
    for (let at = from < 2 * FAR ? from + FAR : from - FAR; ; at++) {
      at = await findPorts(at, { count: 1, reserved: new Map() });
      if (this.#listening.has(at)) continue;
      this.#listening.add(at);
      return at;
    }
  }

  /**
   * Forwards `port` to `listens`, and resolves once that works. While another program has the port, it retries until
   * `close`, because the node is isolated without it.
   */
  async open(port: number, listens: ListenAddress): Promise<void> {
    await this.#reopen(port, this.#add(port, listens));
  }

  #add(port: number, listens: ListenAddress): Link {
    const link = { listens, isReopening: false };
    this.#listening.add(addressOf(listens));
    this.#open.set(port, link);
    return link;
  }

  async #reopen(port: number, link: Link): Promise<void> {
    if (link.isReopening) return;
    link.isReopening = true;
    const failures = new Backoff();
    let told = '';
    while (link.isReopening && !this.#isDisposed && this.#open.get(port) === link) {
      try {
        await this.#do({ kind: 'open', port, listens: link.listens });
        link.isReopening = false;
      } catch (error) {
        if (systemErrorCode(error) === 'EADDRINUSE' && !this.taken.has(port))
          this.taken.set(port, await portHolder(port));
        const reason = errorText(error);
        if (reason !== told) this.#options.log.warn('the links of a node are not open yet', { port, reason });
        told = reason;
        await pause(failures.next());
      }
    }
    this.taken.delete(port);
  }

  /** Closes a port, and all connections through it; resolves when the port is free, whoever closed it. */
  async close(port: number): Promise<void> {
    const link = this.#open.get(port);
    if (link) {
      this.#open.delete(port);
      this.#listening.delete(addressOf(link.listens));
      const closed = this.#do({ kind: 'close', port }).finally(() => this.#closing.delete(port));
      this.#closing.set(port, closed);
    }
    await this.closed(port);
  }

  /** Waits for a port that is being closed, and closes none. */
  async closed(port: number): Promise<void> {
    await this.#closing.get(port);
  }

  /** Replaces the rules for a cluster's links. */
  async rule(cluster: string, links: readonly RuledLink[]): Promise<void> {
    if (links.length === 0 && !this.#rules.has(cluster)) return;
    if (links.length === 0) this.#rules.delete(cluster);
    else this.#rules.set(cluster, links);
    await this.#do({ kind: 'rule', links: [...this.#rules.values()].flat() });
  }

  /** Closes the connections between two nodes once, by their ports. */
  drop(one: number, other: number): Promise<void> {
    return this.#do({ kind: 'drop', between: [one, other] });
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true;
    await this.#running?.end();
  }

  async #do(task: LinkTask): Promise<void> {
    await this.#rest;
    if (this.#isDisposed) return;
    const { post, end } = this.#proxy();
    const hung = setTimeout(() => void end(), HANGS_AFTER_MS).unref();
    await new Promise<void>((resolve, reject) => {
      const id = ++this.#last;
      this.#waiting.set(id, { resolve, reject });
      post({ id, task });
    }).finally(() => clearTimeout(hung));
  }

  #proxy(): RunningProxy {
    this.#running ??= this.#options.thread === null ? this.#here() : this.#inThread(this.#options.thread);
    return this.#running;
  }

  #here(): RunningProxy {
    const { port1, port2 } = new MessageChannel();
    new LinkProxy(port2);
    port1.on('message', (answer: LinkAnswer) => this.#answered(answer));
    port1.unref();
    port2.unref();
    return { post: (request) => port1.postMessage(request), end: () => port1.close() };
  }

  #inThread(file: string): RunningProxy {
    const thread = new Worker(file);
    thread.on('message', (answer: LinkAnswer) => this.#answered(answer));
    thread.on('error', (error) => {
      this.#options.log.error('the links between nodes failed', { reason: errorText(error) });
    });
    thread.once('exit', () => this.#ended());
    thread.unref();
    return { post: (request) => thread.postMessage(request), end: () => thread.terminate() };
  }

  #answered({ id, error }: LinkAnswer): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (error === null) waiting?.resolve();
    else waiting?.reject(Object.assign(new Error(error), { code: error }));
  }

  /** Without their links the nodes would lose each other, so another thread takes over. */
  #ended(): void {
    this.#running = null;
    for (const { reject } of this.#waiting.values()) reject(new Error('ended'));
    this.#waiting.clear();
    if (this.#isDisposed) return;
    this.#rest = pause(this.#ends.next());
    if (this.#rules.size > 0) {
      this.#do({ kind: 'rule', links: [...this.#rules.values()].flat() }).catch((error: unknown) => {
        this.#options.log.error('the links between nodes are not disturbed any more', {
          reason: errorText(error),
        });
      });
    }
    for (const [port, link] of this.#open) void this.#reopen(port, link);
  }
}

function addressOf(place: ListenAddress): number | string {
  return typeof place === 'object' ? place.tlsPort : place;
}
