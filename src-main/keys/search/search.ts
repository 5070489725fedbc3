import { prefixEnd } from '@shared/bytes';
import type { KeyChange, KeyRange, KeysStatus } from '@shared/contract/keys';
import type { SearchHit, SearchQuery, SearchState } from '@shared/contract/search';
import { Failure, isFailure } from '../../base/failure';
import type { Disposable } from '../../base/lifecycle';
import type { ListSource } from '../../base/list';
import { follow, type Live, LiveValue } from '../../base/live';
import { within } from '../../etcd/ranges';
import type { LiveKeys } from '../index/live-keys';
import { type Finding, inKeys } from './in-keys';
import { inValues, readsValues, type ValueSource } from './in-values';
import { bytesOf } from '../../base/search/glob';
import { finderOf } from './pattern';
import type { Batch, BatchMatch } from './match-batch';
import { countIn } from './walk';

/** The listed keys of a connection. */
export interface Listed {
  readonly keys: LiveKeys;
  readonly status: Live<KeysStatus>;
  changesOf(key: Uint8Array): Live<KeyChange> & Disposable;
}

interface Sources extends ValueSource {
  readonly listed: Listed;
  readonly matchBatch: (batch: Batch, signal: AbortSignal) => Promise<BatchMatch[]>;
}

/** A hit takes up to 1 kB besides its key. */
export const MAX_HITS = 50_000;
const MAX_KEY_BYTES = 16 * 2 ** 20;

/** One search, with its hits and how far it has come. */
export class Search {
  readonly #state: LiveValue<SearchState>;
  readonly #scope: KeyRange;
  readonly #hits: SearchHit[] = [];
  #keyBytes = 0;

  /** ESCAPE_INVALID, REGEX_INVALID. */
  constructor(query: SearchQuery) {
    finderOf(query);
    const key = bytesOf(query.scope);
    this.#scope = { key, rangeEnd: prefixEnd(key) };
    const unknown = { failure: null, job: null, revision: null, since: null, isPartial: false, doubt: null };
    this.#state = new LiveValue<SearchState>({
      query,
      phase: 'listing',
      hits: 0,
      searched: 0,
      of: 0,
      undecoded: 0,
      ...unknown,
    });
  }

  get state(): Live<SearchState> {
    return this.#state;
  }

  /** The hits as a list, which grows while the search runs. */
  list(): ListSource<SearchHit> {
    const hits = this.#hits;
    return {
      get length() {
        return hits.length;
      },
      get version() {
        return hits.length + 1;
      },
      dropped: 0,
      rows: (from, to) => hits.slice(from, to),
      onChange: (listener) => this.#state.onChange(listener),
      dispose: () => undefined,
    };
  }

  /** Notes the job that runs it. */
  runsAs(job: string): void {
    this.#tell({ job });
  }

  /** Notes that what it has read so far is of a history that the cluster no longer has. */
  wentBack(): void {
    if (this.#state.value.phase !== 'listing') this.#tell({ doubt: 'other-history' });
  }

  /** Searches, once. When it fails or is aborted, the state says so and it rejects. */
  async run(sources: Sources, signal: AbortSignal): Promise<void> {
    try {
      for await (const { hits, searched, undecoded = 0, revision } of await this.#begin(sources, signal)) {
        const fits = hits.every((hit) => this.#keep(hit));
        this.#tell({
          phase: fits ? 'searching' : 'full',
          hits: this.#hits.length,
          searched: this.#state.value.searched + searched,
          undecoded: this.#state.value.undecoded + undecoded,
          revision: revision?.toString() ?? null,
        });
        if (!fits) return;
      }
      this.#tell({ phase: 'done' });
    } catch (error) {
      if (signal.aborted) this.#tell({ phase: 'stopped' });
      else this.#tell({ phase: 'failed', failure: isFailure(error) ? error.value : null });
      throw error;
    }
  }

  async #begin(sources: Sources, signal: AbortSignal): Promise<AsyncIterable<Finding>> {
    const { scope, revision, phase } = await whenListed(sources.listed.status, signal);
    const [{ query }, { index }] = [this.#state.value, sources.listed.keys];
    const ranges = scope.kind === 'all' ? [this.#scope] : within(this.#scope, scope.ranges);
    const now = { at: Date.now(), revision: BigInt(revision ?? 0) };
    const since =
      query.minutes === null
        ? null
        : (sources.client.lineage.times.around(now.at - query.minutes * 60_000) ?? now);
    this.#tell({
      phase: 'searching',
      of: ranges.reduce((sum, range) => sum + countIn(index, range), 0),
      isPartial: scope.kind !== 'all',
      doubt: phase.kind === 'live' || readsValues(query) ? null : 'not-live',
      since: since && { revision: String(since.revision), at: new Date(since.at).toISOString() },
    });
    const context = {
      query,
      index,
      ranges,
      signal,
      matchBatch: (batch: Batch) => sources.matchBatch(batch, signal),
    };
    return readsValues(query) ? inValues(context, sources, since?.revision ?? 0n) : inKeys(context);
  }

  /** False when there is no room for it. */
  #keep(hit: SearchHit): boolean {
    this.#keyBytes += hit.key.length;
    if (this.#hits.length === MAX_HITS || this.#keyBytes > MAX_KEY_BYTES) return false;
    this.#hits.push(hit);
    return true;
  }

  #tell(change: Partial<SearchState>): void {
    this.#state.value = { ...this.#state.value, ...change };
  }
}

/** Waits until all keys are listed, and fails as the listing does. */
async function whenListed(status: Live<KeysStatus>, signal: AbortSignal): Promise<KeysStatus> {
  for await (const now of follow(status, signal)) {
    if (now.phase.kind === 'failed') throw new Failure(now.phase.failure.code, now.phase.failure.data);
    if (now.phase.kind !== 'loading') return now;
  }
  throw signal.reason;
}
