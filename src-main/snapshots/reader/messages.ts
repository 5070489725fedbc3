import type { FailureValue } from '@shared/contract/base/failures';

export interface SnapshotFacts {
  /** The last one that it knows. */
  readonly revision: bigint;
  /** The oldest revision that can be read; 0 when it was never compacted. */
  readonly compactedRevision: bigint;
  /** How many keys there are at `revision`. */
  readonly keys: number;
  /** Of the database, as etcd reports it. Bytes. */
  readonly size: number;
  /** The minor version of etcd that wrote it, such as `3.5`; null when it does not say. */
  readonly version: string | null;
  /** Whether the file ends with a checksum, which then matches. A member's own `db` has none. */
  readonly hasChecksum: boolean;
}

/** What the reader's process tells the engine. */
export type ReaderMessage =
  | { readonly kind: 'progress'; readonly fraction: number }
  | { readonly kind: 'open'; readonly facts: SnapshotFacts }
  | { readonly kind: 'failed'; readonly failure: FailureValue };
