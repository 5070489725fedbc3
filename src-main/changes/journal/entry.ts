import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { Change } from '@shared/contract/changes';
import type { Reached } from '../cluster/target';
import type { Rows } from '../rows/rows';

/** Where a copy or a move takes its keys from. The prefixes are escaped, as shown. */
export interface Origin {
  readonly connection: ConnectionRef;
  readonly from: string;
  readonly to: string;
  /** Whether the user may read only a part of the source. */
  readonly isPartial: boolean;
}

/** A change in the journal. */
export interface JournalEntry {
  /** Set it through `Journal.update`. */
  change: Change;
  /** null when they are not kept, or only in the saved change. */
  rows: Rows | null;
  /** The rows that were sent without an answer. */
  readonly unsure: Set<number>;
  /** The cluster that was written. Neither an undo nor the rest goes to another cluster or history. */
  cluster: Reached;
  readonly origin: Origin | null;
  /** Whether its guard on ranges kept failing, so that it should go on in batches. */
  isRangeBusy: boolean;
}
