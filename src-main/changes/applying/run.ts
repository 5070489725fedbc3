import { setMaxListeners } from 'node:events';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { Failure, isFailure } from '../../base/failure';
import { txnOutcome } from '../../etcd/calls/txn-outcome';
import { revisionSince } from '../../etcd/calls/went-back';
import type { TxnRequestSchema, TxnResponse } from '../../etcd/gen/kv_pb';
import { isDone, isUntouched, type Present, readPresent } from '../cluster/present';
import type { Target } from '../cluster/target';
import { NamedKeys } from '../rows/naming';
import { nameOf } from '../rows/row';
import type { Rows } from '../rows/rows';

/** What the job hears of a run. */
interface RunReport {
  readonly signal: AbortSignal;
  readonly onWritten: (count: number) => void;
  readonly onSettling: () => void;
}

/** Rows by what their keys hold now. */
export interface Inspection {
  /** Nothing that was read is older. */
  readonly revision: bigint;
  /** In the order of the request. */
  readonly open: Uint32Array;
  /** The keys that somebody else has changed. */
  readonly changed: readonly Uint8Array[];
}

/** So many writes in a row may go unanswered before the job gives up. */
const MAX_UNANSWERED = 12;

/** The writing of one change. It sends transactions, and keeps track of which rows are written. */
export class Run {
  /** The keys that were left alone because they had changed. */
  readonly conflicts = new NamedKeys();
  readonly #key: Uint8Array;
  #unanswered: { readonly failure: Failure; readonly count: number } | null = null;

  /** `unsure` receives the rows that were sent without an answer, until it is known what became of them. */
  constructor(
    readonly target: Target,
    readonly rows: Rows,
    private readonly unsure: Set<number>,
    private readonly report: RunReport,
  ) {
    // Each call that is under way listens to it.
    setMaxListeners(0, report.signal);
    this.#key = new Uint8Array(rows.at(0).key);
  }

  /** Waits for a leader, and returns the present revision. WENT_BACK, OTHER_CLUSTER. */
  check(): Promise<bigint> {
    const { client, revision, expected } = this.target;
    return revisionSince(client, { key: this.#key, revision }, { signal: this.report.signal, ...expected });
  }

  /**
   * Sends a transaction that writes those rows. null when it got no answer. A cancel does not end a call that was sent. The answer has
   * its `responses` only if `call` is `txn`.
   */
  async send(
    request: MessageInitShape<typeof TxnRequestSchema>,
    indexes: Uint32Array,
    call = txnOutcome,
  ): Promise<TxnResponse | null> {
    const { signal } = this.report;
    signal.throwIfAborted();
    try {
      const recheck = async () => {
        await this.check();
      };
      const answer = await call(this.target.client, request, {
        unsent: signal,
        recheck,
        requestBytes: indexes.reduce((sum, index) => sum + this.rows.weightAt(index), 0),
        ...this.target.expected,
      });
      if (this.unsure.size === 0) this.#unanswered = null;
      return answer;
    } catch (error) {
      if (!isFailure(error) || error.code !== 'OUTCOME_UNKNOWN') throw error;
      for (const index of indexes) this.unsure.add(index);
      this.#unanswered = { failure: error, count: (this.#unanswered?.count ?? 0) + 1 };
      if (this.#unanswered.count > MAX_UNANSWERED) throw error;
      this.report.onSettling();
      return null;
    }
  }

  written(indexes: Uint32Array): void {
    for (const index of indexes) {
      this.rows.set(index, 'written', true);
      this.unsure.delete(index);
    }
    this.report.onWritten(indexes.length);
  }

  /**
   * Reads the keys of some rows. A row that is already done counts as written if it was sent without an answer, and is
   * dropped in any case. An open one may be sent again: if the first request arrives late, one of the two fails its guard.
   */
  async inspect(indexes: Uint32Array): Promise<Inspection> {
    const revision = await this.check();
    const states = new Map<number, State>();
    for await (const part of readPresent(this.target, this.rows, indexes.toSorted(), this.report.signal))
      for (const present of part) states.set(present.index, stateOf(present, this.rows));
    const vacated = new Set<string>();
    const open: number[] = [];
    const done: number[] = [];
    const changed = new Map<number, Uint8Array>();
    for (const index of indexes) {
      const state = states.get(index);
      if (!state || state.kind === 'done') done.push(index);
      else if (state.kind === 'changed' || (state.kind === 'waiting' && !vacated.has(nameOf(state.key))))
        changed.set(index, state.key);
      else {
        open.push(index);
        if (state.leaves) vacated.add(state.leaves);
      }
    }
    // A transaction is written as a whole, so a key that differs from it has changed afterwards.
    const hasArrived = open.length === 0 && done.some((index) => this.unsure.has(index));
    this.written(Uint32Array.from(hasArrived ? indexes : done).filter((index) => this.unsure.has(index)));
    for (const index of changed.keys()) this.unsure.delete(index);
    return { revision, open: Uint32Array.from(open), changed: hasArrived ? [] : [...changed.values()] };
  }

  /** What the job fails with: OUTCOME_UNKNOWN as long as a write is not settled. */
  failureFor(error: unknown): unknown {
    return this.unsure.size > 0 && this.#unanswered ? this.#unanswered.failure : error;
  }
}

/** `waiting`: its key must still move away. `leaves` is the name of the key that an open row vacates. */
type State =
  | { readonly kind: 'done' }
  | { readonly kind: 'changed'; readonly key: Uint8Array }
  | { readonly kind: 'open' | 'waiting'; readonly key: Uint8Array; readonly leaves: string | null };

function stateOf(present: Present, rows: Rows): State {
  const { index, row, now, fromNow } = present;
  if (isDone(present)) return { kind: 'done' };
  if (row.from && !isUntouched(fromNow, row.from.before)) return { kind: 'changed', key: row.from.key };
  const { key } = row;
  const leaves = row.from && nameOf(row.from.key);
  if (isUntouched(now, row.before)) return { kind: 'open', key, leaves };
  return rows.is(index, 'waits') ? { kind: 'waiting', key, leaves } : { kind: 'changed', key };
}

/** KEYS_CHANGED for those keys. */
export function keysChanged(keys: readonly Uint8Array[]): Failure {
  const named = new NamedKeys();
  for (const key of keys) named.add(key);
  return new Failure('KEYS_CHANGED', named.data);
}
