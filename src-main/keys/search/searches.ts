import { randomUUID } from 'node:crypto';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { SearchQuery } from '@shared/contract/search';
import { errorText, Failure, isFailure } from '../../base/failure';
import type { HostCapabilities } from '../../base/host/capabilities';
import type { Disposable } from '../../base/lifecycle';
import type { Log } from '../../base/log';
import { LazyThread } from '../../base/programs/lazy-thread';
import type { Held } from '../../base/ref-counted';
import type { EtcdClient } from '../../etcd/client/client';
import type { Jobs } from '../../jobs/jobs';
import type { Values } from '../../values/values';
import { readsValues } from './in-values';
import { type Listed, Search } from './search';
import { type Batch, REGEX_SECONDS, type matchBatch, type BatchMatch } from './match-batch';

export interface SearchesOptions {
  readonly keys: { use(connection: ConnectionRef): Held<Listed> };
  readonly connections: { client(connection: ConnectionRef): EtcdClient };
  readonly values: Pick<Values, 'contents'>;
  readonly jobs: Pick<Jobs, 'run' | 'cancel'>;
  readonly host: Pick<HostCapabilities, 'launcher'>;
  readonly log: Log;
}

type Run = (signal: AbortSignal) => Promise<void>;

interface Kept {
  readonly connection: ConnectionRef;
  readonly search: Search;
  readonly stop: () => void;
  readonly listening: Disposable;
}

/** A window keeps one search for each connection. The oldest goes first. */
const MAX_KEPT = 8;
/** The limit in `matchBatch` cannot stop V8 while it compiles an expression, so the process is killed after this time. */
const STUCK_SECONDS = 5;

/** The latest searches of all windows. */
export class Searches implements Disposable {
  readonly #options: SearchesOptions;
  readonly #thread: LazyThread;
  readonly #kept = new Map<string, Kept>();

  constructor(options: SearchesOptions) {
    this.#options = options;
    this.#thread = new LazyThread(options.host.launcher, 'search');
  }

  /** See `start` of the contract. Returns the ID. */
  start(connection: ConnectionRef, query: SearchQuery, replaces: string | null = null): string {
    const search = new Search(query);
    const run = this.#runner(connection, search);
    if (replaces !== null) this.#forget(replaces);
    const id = randomUUID();
    const stop = readsValues(query) ? this.#asJob(connection, search, run) : this.#alone(run);
    const { lineage } = this.#options.connections.client(connection);
    const listening = lineage.onWentBack(() => search.wentBack());
    this.#kept.set(id, { connection, search, stop, listening });
    for (const old of [...this.#kept.keys()].slice(0, -MAX_KEPT)) this.#forget(old);
    return id;
  }

  /** null when it is no longer kept. */
  find(id: string): Search | null {
    return this.#kept.get(id)?.search ?? null;
  }

  /** Ends a search and keeps its hits. Does nothing when it has ended. */
  stop(id: string): void {
    this.#kept.get(id)?.stop();
  }

  /** Forgets the searches of connections that are gone. */
  retain(isThere: (connection: ConnectionRef) => boolean): void {
    for (const [id, { connection }] of this.#kept) if (!isThere(connection)) this.#forget(id);
  }

  dispose(): Promise<void> {
    this.retain(() => false);
    return this.#thread.dispose();
  }

  /** Holds the connection's keys until the run has ended. */
  #runner(connection: ConnectionRef, search: Search): Run {
    const { connections, keys, values } = this.#options;
    const client = connections.client(connection);
    const lent = keys.use(connection);
    const contents = values.contents.bind(values, connection);
    const sources = { client, contents, listed: lent.value, matchBatch: this.#matchBatch.bind(this) };
    return (signal) => search.run(sources, signal).finally(() => lent.dispose());
  }

  #asJob(connection: ConnectionRef, search: Search, run: Run): () => void {
    const { jobs } = this.#options;
    const { state } = search;
    const { id } = jobs.run({
      kind: 'searchValues',
      about: {},
      connection,
      work: async ({ signal, step, progress }) => {
        step('reading', {});
        const told = state.onChange(() => {
          const { searched, of } = state.value;
          progress({ done: searched, total: Math.max(searched, of), unit: 'keys' });
        });
        await run(signal).finally(() => told.dispose());
        return { count: state.value.hits };
      },
    });
    search.runsAs(id);
    return () => void jobs.cancel(id);
  }

  /** A search of names takes a moment, and would only clutter the list of jobs. */
  #alone(run: Run): () => void {
    const abort = new AbortController();
    run(abort.signal).catch((error: unknown) => {
      if (!abort.signal.aborted && !isFailure(error))
        this.#options.log.error('a search failed', { reason: errorText(error) });
    });
    return () => abort.abort();
  }

  async #matchBatch(batch: Batch, signal: AbortSignal): Promise<BatchMatch[]> {
    const isRegex = batch.pattern.mode === 'regex';
    const limitMs = isRegex ? STUCK_SECONDS * 1000 : undefined;
    const matches = await this.#thread
      .run<ReturnType<typeof matchBatch>>(batch, signal, limitMs)
      .catch((error: unknown) => {
        const isStuck = isRegex && isFailure(error) && error.code === 'VALUE_TOO_COMPLEX';
        throw isStuck ? new Failure('REGEX_TOO_SLOW', { seconds: STUCK_SECONDS }) : error;
      });
    if (!matches) throw new Failure('REGEX_TOO_SLOW', { seconds: REGEX_SECONDS });
    return matches;
  }

  #forget(id: string): void {
    this.stop(id);
    void this.#kept.get(id)?.listening.dispose();
    this.#kept.delete(id);
  }
}
