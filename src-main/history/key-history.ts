import type { HistoryRow } from '@shared/contract/history';
import { Failure } from '../base/failure';
import { range } from '../etcd/calls/kv';
import { Event_EventType, type KeyValue } from '../etcd/gen/mvcc_pb';
import { WatchSession } from '../etcd/watch/watch';
import { type Life, note, rowCount, rowsOf } from './lives';
import type { Findings, Search } from './lookback';
import { replay } from '../etcd/past/replay';

type End = Extract<HistoryRow, { kind: 'end' }>;

/**
 * The versions and deletions of one key. One read tells all versions of its present life. Only earlier lives need a replay, which ends
 * where the present one begins.
 */
export class KeyHistory implements Findings<HistoryRow> {
  /** The lives that had ended when the search began, and those since. Oldest first. */
  readonly #earlier: Life[] = [];
  readonly #recent: Life[] = [];
  #end: End | null = null;

  constructor(
    private readonly key: Uint8Array,
    private readonly search: Search,
  ) {}

  get length(): number {
    return this.#lives.reduce((sum, life) => sum + rowCount(life), this.#end ? 1 : 0);
  }

  rows(from: number, to: number): readonly HistoryRow[] {
    const rows = rowsOf(this.#lives, from, to);
    const last = this.length - 1;
    return this.#end && from <= last && last < to ? [...rows, this.#end] : rows;
  }

  async find(): Promise<void> {
    const { search } = this;
    const { oldest, newest, after, ranges, tell } = search;
    const now = await this.#seed(this.#recent, newest);
    this.#follow();
    tell();
    if (!now || now.createRevision > after) {
      await this.#seed(this.#earlier, after);
      const before = now?.createRevision;
      await replay(search, {
        ranges,
        after,
        upTo: before ? before - 1n : newest,
        take: (kv, isDeleted) => note(this.#earlier, kv, isDeleted),
        progress: (revision) => tell({ reached: String(revision) }),
      });
    }
    const created = this.#lives[0]?.created ?? after + 1n;
    const known = created <= after ? created : after + 1n;
    if (known > oldest + 1n) this.#end = { kind: 'end', why: 'unsearched', revision: String(known) };
    else this.#end = { kind: 'end', why: oldest > 1n ? 'compacted' : 'start', revision: String(oldest) };
    tell({ hasMore: this.#end.why === 'unsearched' });
  }

  get #lives(): readonly Life[] {
    return [...this.#earlier, ...this.#recent];
  }

  /** Adds the life that the key had at a revision, and returns the key as it was then. */
  async #seed(lives: Life[], revision: bigint): Promise<KeyValue | undefined> {
    const { oldest } = this.search;
    const kv = await this.#read(revision);
    if (!kv) return;
    const first = kv.createRevision < oldest ? await this.#read(oldest) : undefined;
    note(lives, kv);
    if (lives[0] && first) lives[0].first = Number(first.version);
    return kv;
  }

  async #read(revision: bigint): Promise<KeyValue | undefined> {
    const { client, signal } = this.search;
    return (await range(client, { key: this.key, revision, keysOnly: true }, { signal })).kvs[0];
  }

  /** Adds new changes until the search ends. */
  #follow(): void {
    const { client, log, signal, newest, tell, fail } = this.search;
    signal.throwIfAborted();
    const missed = () =>
      fail(new Failure('REVISION_COMPACTED', { revision: String(newest), compacted: null }));
    const session = new WatchSession(
      client,
      { key: this.key, startRevision: newest + 1n },
      {
        events: (events) => {
          for (const { type, kv } of events) if (kv) note(this.#recent, kv, type === Event_EventType.DELETE);
          tell();
        },
        gap: missed,
        uncertain: missed,
        wentBack: () => undefined,
      },
      log,
    );
    session.state.onChange(() => {
      const state = session.state.value;
      if (state.kind === 'failed') fail(new Failure(state.failure.code, state.failure.data));
    });
    signal.addEventListener('abort', () => session.dispose(), { once: true });
  }
}
