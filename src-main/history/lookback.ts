import type { Lookback } from '@shared/contract/history';
import type { KeyRange } from '@shared/contract/keys';
import { errorText, failureOf, isFailure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { ListSource } from '../base/list';
import { LiveValue } from '../base/live';
import { asReadFrom } from '../etcd/expected-cluster';
import { linkedAbort } from '../etcd/signals';
import { searchStart } from '../etcd/past/replay';
import { followRevisions, readableIn, type Reader, type Revisions, revisionsOf } from '../etcd/past/span';

/** One search of the past, which lasts until its signal aborts. */
export interface Search extends Reader, Revisions {
  /** The parts of the range that the user may read. */
  readonly ranges: readonly KeyRange[];
  /** The search covers the revisions after this one. */
  readonly after: bigint;
  /** Reports that the rows or the state have changed. */
  readonly tell: (change?: Partial<Lookback>) => void;
  /** Ends the list with an error that came after the rows were found. */
  readonly fail: (error: unknown) => void;
}

/** The rows that one search finds. */
export interface Findings<Row> {
  readonly length: number;
  rows(from: number, to: number): readonly Row[];
  find(): Promise<void>;
}

const BEGINNING: Lookback = {
  span: null,
  reached: '0',
  hasMore: false,
  isPartial: false,
  isCut: false,
  failure: null,
};

/** Whether a new search mends it. */
const isOvertaken = (error: unknown) =>
  isFailure(error) && ['REVISION_COMPACTED', 'REVISION_FUTURE', 'WENT_BACK'].includes(error.code);

/** A list of what is found in the past of a range. It searches again after a compaction, and in another history. */
export class LookbackList<Row> implements ListSource<Row> {
  readonly dropped = 0;
  readonly state = new LiveValue(BEGINNING);
  readonly #ended = new AbortController();
  #findings: Findings<Row> | null = null;
  #version = 1;

  constructor(
    reader: Omit<Reader, 'signal'>,
    private readonly range: KeyRange,
    private readonly depth: number,
    private readonly begin: (search: Search) => Findings<Row>,
  ) {
    void this.#keepUp({ ...reader, signal: this.#ended.signal });
  }

  get length(): number {
    return this.#findings?.length ?? 0;
  }

  get version(): number {
    return this.#version;
  }

  rows(from: number, to: number): readonly Row[] {
    return this.#findings?.rows(from, to) ?? [];
  }

  onChange(listener: () => void): Disposable {
    return this.state.onChange(listener);
  }

  dispose(): void {
    this.#ended.abort();
  }

  /** Never rejects. */
  async #keepUp(reader: Reader): Promise<void> {
    while (!reader.signal.aborted) {
      const abort = linkedAbort(reader.signal);
      const end = () => abort.abort();
      const listening = [reader.client.lineage.onWentBack(end), reader.client.onReconnect(end)];
      try {
        await this.#search({ ...reader, signal: abort.signal });
      } catch (error) {
        if (abort.signal.aborted || (this.state.value.span !== null && isOvertaken(error))) continue;
        if (!isFailure(error)) reader.log.error('the history cannot be read', { reason: errorText(error) });
        this.#tell({ reached: null, failure: failureOf(error) });
        return;
      } finally {
        end();
        for (const each of [abort, ...listening]) void each.dispose();
      }
    }
  }

  /** Returns after a compaction. */
  async #search(reader: Reader): Promise<void> {
    this.#tell(BEGINNING);
    const { ranges, key, isPartial } = await readableIn(reader, this.range);
    const revisions = await revisionsOf(reader, key);
    const after = await searchStart(reader, revisions, this.depth);
    const { oldest, newest } = revisions;
    const readFrom = asReadFrom(reader.client.lineage.present);
    const tell = (change: Partial<Lookback> = {}) => {
      if (!reader.signal.aborted) this.#tell(change);
    };
    await new Promise<void>((resolve, fail) => {
      const findings = this.begin({ ...reader, ...revisions, ranges, after, tell, fail });
      this.#findings = findings;
      const span = { oldest: String(oldest), newest: String(newest), after: String(after), ...readFrom };
      tell({ span, reached: span.after, isPartial });
      findings.find().then(() => tell({ reached: null }), fail);
      untilCompacted(reader, key, revisions).then(resolve, fail);
    });
  }

  #tell(change: Partial<Lookback>): void {
    this.#version++;
    this.state.value = { ...this.state.value, ...change };
  }
}

async function untilCompacted(reader: Reader, key: Uint8Array, known: Revisions): Promise<void> {
  for await (const { oldest } of followRevisions(reader, key, known)) if (oldest !== known.oldest) return;
}
