import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type Pattern, patternNames, type PlaygroundsState } from '@shared/contract/playground';
import { Failure } from '../base/failure';
import type { HostCapabilities } from '../base/host/capabilities';
import type { Disposable } from '../base/lifecycle';
import { Listeners } from '../base/listeners';
import type { Live } from '../base/live';
import type { Log } from '../base/log';
import type { Connections } from '../connections/connections';
import type { Timelines } from '../timeline/timelines';
import { Playground } from './playground/playground';
import { claimSandbox } from './playground/sandbox';
import { Sites } from './sites/sites';

/** How long a cluster gets to delete a playground's keys, and the same while the app closes. Milliseconds. */
const [REMOVAL_MS, HASTY_REMOVAL_MS] = [5000, 500];

interface Needs {
  readonly connections: Pick<Connections, 'client' | 'spec' | 'members'>;
  readonly timelines: Pick<Timelines, 'of'>;
  readonly host: Pick<HostCapabilities, 'launcher'>;
  readonly log: Log;
}

/** The sites and the playgrounds of one connection, whether a user or a drill starts them. */
export class Patterns implements Live<PlaygroundsState>, Disposable {
  readonly sites: Sites;
  readonly #connection: ConnectionRef;
  readonly #needs: Needs;
  readonly #running = new Map<Pattern, Playground>();
  readonly #starting = new Map<Pattern, Promise<void>>();
  readonly #outdated = new Set<Pattern>();
  readonly #listeners = new Listeners();
  readonly #ended = new AbortController();
  #stopping = 0;

  constructor(connection: ConnectionRef, needs: Needs) {
    this.#connection = connection;
    this.#needs = needs;
    this.sites = new Sites(() => needs.connections.client(connection), needs.log);
  }

  get value(): PlaygroundsState {
    const running = patternNames.flatMap((pattern) => this.#running.get(pattern)?.state ?? []);
    return { running, outdated: [...this.#outdated] };
  }

  onChange(listener: () => void): Disposable {
    return this.#listeners.add(listener);
  }

  /** From a playground's start until its keys are removed. */
  get hasPlayground(): boolean {
    return this.#starting.size + this.#running.size + this.#stopping > 0;
  }

  /** NO_CLIENT when it does not run. */
  playground(pattern: Pattern): Playground {
    const found = this.#running.get(pattern);
    if (!found) throw new Failure('NO_CLIENT', {});
    return found;
  }

  /** The lease for new settings below a prefix: a playground's go with it. 0 for none. */
  leaseAt(prefix: string): bigint {
    const sandbox = this.#running.get('config')?.sandbox;
    return sandbox?.site.prefix === prefix ? sandbox.lease : 0n;
  }

  /** See `patterns.start` in the contract. */
  async start(pattern: Pattern): Promise<void> {
    if (!this.#running.has(pattern) && !this.#starting.has(pattern))
      this.#starting.set(
        pattern,
        this.#start(pattern).finally(() => this.#starting.delete(pattern)),
      );
    await this.#starting.get(pattern);
  }

  /** See `patterns.stop` in the contract. */
  async stop(pattern: Pattern, limitMs = REMOVAL_MS): Promise<boolean> {
    await this.#starting.get(pattern)?.catch(() => undefined);
    const playground = this.#running.get(pattern);
    this.#running.delete(pattern);
    this.#stopping++;
    try {
      this.#listeners.emit();
      return (await playground?.end(limitMs)) ?? true;
    } finally {
      this.#stopping--;
    }
  }

  async dispose(): Promise<void> {
    this.#ended.abort();
    await Promise.all(patternNames.map((pattern) => this.stop(pattern, HASTY_REMOVAL_MS)));
    await this.sites.dispose();
  }

  async #start(pattern: Pattern): Promise<void> {
    const { connections, timelines, host, log } = this.#needs;
    const client = connections.client(this.#connection);
    const specNow = () => connections.spec(this.#connection);
    const needs = {
      spec: await specNow(),
      specNow,
      client,
      members: connections.members(this.#connection),
      timeline: timelines.of(this.#connection),
      sites: this.sites,
      launcher: host.launcher,
      log,
      changed: () => this.#listeners.emit(),
      outdated: () => {
        this.#outdated.add(pattern);
        void this.stop(pattern);
      },
    };
    const sandbox = await claimSandbox(client, pattern, this.#ended.signal);
    this.#outdated.delete(pattern);
    this.#running.set(pattern, new Playground(sandbox, needs));
    this.#listeners.emit();
  }
}
