import { randomUUID } from 'node:crypto';
import { create } from '@bufbuild/protobuf';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Change, ChangeKind } from '@shared/contract/changes';
import { isFailure } from '../base/failure';
import { isRefusal } from '../etcd/calls/grants';
import { deleteOperation, type Operation, putOperation, txn } from '../etcd/calls/kv';
import type { CallOptions } from '../etcd/client/call-options';
import type { EtcdClient } from '../etcd/client/client';
import { type RequestOp, type TxnRequest, TxnRequestSchema, type TxnResponse } from '../etcd/gen/kv_pb';
import type { JournalEntry } from './journal/entry';
import type { Journal } from './journal/journal';
import { KeySpan } from './rows/key-span';
import { keyText } from './rows/naming';
import { previousOf } from './rows/row';
import { Rows } from './rows/rows';
import type { ChangeWriter, CommitOptions, Committed, Recording, Transaction, Written } from './writer';

/** Writes that need no plan, noted in the journal. */
export class DirectWrites implements ChangeWriter {
  readonly #recordings = new WeakMap<JournalEntry, DirectRecording>();

  constructor(
    private readonly journal: Journal,
    private readonly client: (connection: ConnectionRef) => EtcdClient,
  ) {}

  async commit(
    connection: ConnectionRef,
    kind: ChangeKind,
    transaction: Transaction,
    { partOf, ...options }: CommitOptions = {},
  ): Promise<Committed> {
    const earlier = partOf === undefined ? null : this.journal.find(partOf);
    const recording = (earlier && this.#recordings.get(earlier)) ?? this.begin(connection, kind);
    return recording.commit(transaction, options).finally(() => recording.end());
  }

  begin(connection: ConnectionRef, kind: ChangeKind): Recording {
    const recording = new DirectRecording(this.journal, this.client(connection), { connection, kind });
    this.#recordings.set(recording.entry, recording);
    return recording;
  }
}

class DirectRecording implements Recording {
  readonly id = randomUUID();
  readonly entry: JournalEntry;
  readonly #keys = new KeySpan();

  constructor(
    private readonly journal: Journal,
    private readonly client: EtcdClient,
    about: Pick<Change, 'connection' | 'kind'>,
  ) {
    const nothingYet = { subject: '', written: 0, total: 0, undoes: null, job: null };
    this.entry = {
      change: {
        ...about,
        ...nothingYet,
        id: this.id,
        at: new Date().toISOString(),
        state: 'running',
        undo: 'possible',
      },
      rows: new Rows(journal.folder),
      unsure: new Set(),
      cluster: {},
      origin: null,
      isRangeBusy: false,
    };
  }

  get canUndo(): boolean {
    return this.entry.change.undo === 'possible';
  }

  async commit(
    { compare = [], success, failure = [] }: Transaction,
    options?: CallOptions,
  ): Promise<Committed> {
    const request = create(TxnRequestSchema, {
      compare: [...compare],
      success: [...success],
      failure: [...failure],
    });
    const answer =
      this.canUndo &&
      (await txn(this.client, withPrevious(request), options).catch((error: unknown) => {
        if (!isRefusal(error)) throw error;
        return null;
      }));
    if (answer) {
      const written = writtenBy(request, answer).flatMap((step) => step.written);
      this.add(written.sort((some, other) => Buffer.compare(some.key, other.key)));
      return { answer, change: written.length > 0 ? this.id : null };
    }
    const plain = await txn(this.client, request, options);
    const steps = writtenBy(request, plain).filter(({ count }) => count > 0);
    for (const { key, count } of steps) this.#note([key], count, this.canUndo ? 'unreadable' : null);
    return { answer: plain, change: steps.length > 0 ? this.id : null };
  }

  add(written: readonly Written[]): void {
    const keys = written.map(({ key }) => key);
    this.#note(keys, keys.length, this.canUndo && !this.#keep(written) ? 'tooLarge' : null);
  }

  addUnkept(prefix: Uint8Array, count: number): void {
    this.#note([prefix], count, 'tooLarge');
  }

  end(): string | null {
    if (!this.journal.find(this.id)) return null;
    this.entry.rows?.settle();
    this.#keys.settle();
    this.journal.update(this.entry, { state: 'done' });
    return this.id;
  }

  /** Returns whether there was room. A full disk must not make a write that has happened look failed. */
  #keep(written: readonly Written[]): boolean {
    const { rows } = this.entry;
    try {
      for (const { key, before, after } of written) {
        const previous = previousOf(before && { value: before.value, lease: before.lease, modRevision: 0n });
        const row = { key, before: previous, after, from: null };
        rows?.set(rows.add(row, 'changed', true), 'written', true);
      }
      return rows !== null && rows.bytes <= this.journal.budget.bytes;
    } catch (error) {
      if (isFailure(error)) return false;
      throw error;
    }
  }

  #note(keys: readonly Uint8Array[], count: number, undo: Change['undo'] | null): void {
    if (count === 0) return;
    const { entry, journal } = this;
    for (const key of keys) this.#keys.add(key);
    if (entry.change.written === 0) {
      entry.cluster = this.client.lineage.present;
      journal.add(entry);
    }
    const written = entry.change.written + count;
    journal.update(entry, {
      subject: keyText(this.#keys.prefix),
      written,
      total: written,
      ...(undo && { undo }),
    });
  }
}

/** The same transaction, whose answer has what each put and delete replaces. That needs the permission to read. */
function withPrevious({ compare, success, failure }: TxnRequest) {
  const asking = ({ request }: RequestOp): Operation => {
    if (request.case === 'requestPut') return putOperation({ ...request.value, prevKv: true });
    if (request.case === 'requestDeleteRange') return deleteOperation({ ...request.value, prevKv: true });
    if (request.case === 'requestTxn')
      return { request: { case: 'requestTxn', value: withPrevious(request.value) } };
    return { request };
  };
  return { compare, success: success.map(asking), failure: failure.map(asking) };
}

/** A put or a delete that ran: its key, how many keys it wrote, and those writes if previous values were asked for. */
interface Step {
  readonly key: Uint8Array;
  readonly count: number;
  readonly written: readonly Written[];
}

function writtenBy({ success, failure }: TxnRequest, { succeeded, responses }: TxnResponse): Step[] {
  return (succeeded ? success : failure).flatMap(({ request }, at): Step[] => {
    const response = responses[at]?.response;
    if (request.case === 'requestTxn' && response?.case === 'responseTxn')
      return writtenBy(request.value, response.value);
    if (request.case === 'requestDeleteRange' && response?.case === 'responseDeleteRange') {
      const written = response.value.prevKvs.map((before) => ({ key: before.key, before, after: null }));
      return [{ key: request.value.key, count: Number(response.value.deleted), written }];
    }
    if (request.case !== 'requestPut' || response?.case !== 'responsePut') return [];
    const { key, value, lease, ignoreValue, ignoreLease } = request.value;
    const before = response.value.prevKv ?? null;
    const after = {
      value: ignoreValue && before ? before.value : value,
      lease: ignoreLease && before ? before.lease : lease,
    };
    return [{ key, count: 1, written: [{ key, before, after }] }];
  });
}
