import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ChangeKind } from '@shared/contract/changes';
import type { DisposableStore } from '../../base/lifecycle';
import type { SourceOpener } from '../../sources/source';
import type { Reached, Target } from '../cluster/target';
import type { JournalEntry, Origin } from '../journal/entry';
import type { Journal } from '../journal/journal';
import type { Draft } from './draft';

/** What a planner works with. */
export interface Planning {
  readonly sources: SourceOpener;
  readonly journal: Journal;
  readonly signal: AbortSignal;
  /** Disposed of when the rows are complete. */
  readonly opened: DisposableStore;
  readonly targetOf: (connection: ConnectionRef, bound?: Reached) => Target;
  readonly draftFor: (target: Target | null) => Draft;
}

/** What a planner has made of a request. */
export interface Planned {
  readonly kind: ChangeKind;
  /** null for a comparison that cannot be applied. */
  readonly target: Target | null;
  readonly draft: Draft;
  readonly sourceRevision?: bigint | null;
  readonly isPartial?: boolean;
  /** Keys that lose their lease because it belongs to another cluster. */
  readonly foreignLeases?: number;
  readonly origin?: Origin | null;
  /** The ID of the change that it undoes. */
  readonly undoes?: string | null;
  readonly resumes?: JournalEntry;
}
