import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ChangeKind } from '@shared/contract/changes';
import type { Compare, Operation } from '../etcd/calls/kv';
import type { CallOptions } from '../etcd/client/call-options';
import type { TxnResponse } from '../etcd/gen/kv_pb';
import type { Content } from './rows/row';

/** What a write did to a key; null when the key is absent. */
export interface Written {
  readonly key: Uint8Array;
  readonly before: Content | null;
  readonly after: Content | null;
}

export interface Transaction {
  readonly compare?: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure?: readonly Operation[];
}

export interface CommitOptions extends CallOptions {
  /** The ID of an earlier change of other keys, to which this one is added. */
  readonly partOf?: string | undefined;
}

export interface Committed {
  readonly answer: TxnResponse;
  /** Its ID in the journal; null when no key was written. */
  readonly change: string | null;
}

/** A change that is written in several steps, and undone as one. It appears in the journal with its first key. */
export interface Recording {
  readonly id: string;
  /** False once it is larger than `UNDO_BUDGET`, or previous values are missing. */
  readonly canUndo: boolean;
  /** As `ChangeWriter.commit`. */
  commit(transaction: Transaction, options?: CallOptions): Promise<Committed>;
  /** Notes writes that were made another way, such as by revoking a lease. Each key at most once in a recording. Copies the bytes. */
  add(written: readonly Written[]): void;
  /** Notes keys that were written without their previous values, so the change cannot be undone. */
  addUnkept(prefix: Uint8Array, count: number): void;
  /** Must be called, also after a failure. Returns the ID, or null when no key was written. */
  end(): string | null;
}

/** The engine's service `changes`, for writes that need no plan. They are not recorded in the etcdctl log. */
export interface ChangeWriter {
  /**
   * Sends one transaction, and keeps what its puts and deletes replaced. It asks etcd for the previous values, so a range that is
   * deleted must be small enough for one answer. A user who may write but not read gets a change that cannot be undone.
   */
  commit(
    connection: ConnectionRef,
    kind: ChangeKind,
    transaction: Transaction,
    options?: CommitOptions,
  ): Promise<Committed>;
  begin(connection: ConnectionRef, kind: ChangeKind): Recording;
}
