import type { Mistake } from '@shared/contract/txn';
import { truncated } from '../../base/bytes/truncate';

/** Thrown by the readers of one line, which do not know its number. */
export class LineMistake extends Error {
  readonly found: string;

  constructor(
    readonly reason: Mistake['reason'],
    found = '',
  ) {
    super(reason);
    this.found = truncated(found, 40);
  }
}
