import type { ReadFrom } from '@shared/contract/base/read-from';
import type { KeyRange } from '@shared/contract/keys';
import type { ConnectionSource, FileSource, KeySource } from '@shared/contract/sources';
import type { Pages } from '../base/bytes/entry';

export interface ReadOptions {
  readonly signal: AbortSignal;
  /** Begins at this key, or at the next one that exists. */
  readonly from?: Uint8Array;
  /** A connection then leaves out the values, and on etcd 3.7 the leases. */
  readonly keysOnly?: boolean;
}

interface Open {
  /** Every key begins with it. */
  readonly prefix: Uint8Array;
  readonly count: number;
  /** Can be called many times, and gives the same keys each time. */
  pages(options: ReadOptions): Pages;
  dispose(): Promise<void>;
}

/** Its pages fail with SCAN_COMPACTED once the revision is compacted, and with OTHER_CLUSTER after a restore. */
export interface OpenConnection extends Open {
  readonly kind: 'connection';
  readonly revision: bigint;
  readonly readFrom: ReadFrom;
  /** The ranges that are read, merged and in order. With a selection, not all of their keys are in the source. */
  readonly ranges: readonly KeyRange[];
  /** Whether the user's roles grant only a part of what was asked for. */
  readonly isPartial: boolean;
}

/** A sorted copy of a file that was read and checked as a whole. Later changes of the file do not reach it. */
export interface OpenFile extends Open {
  readonly kind: 'file';
}

export type OpenSource = OpenConnection | OpenFile;

/** The engine's service `sources`. The caller disposes of what it opens. */
export interface SourceOpener {
  open(source: ConnectionSource, signal: AbortSignal): Promise<OpenConnection>;
  open(source: FileSource, signal: AbortSignal): Promise<OpenFile>;
  open(source: KeySource, signal: AbortSignal): Promise<OpenSource>;
}
