import { amountOf, type Amounts } from '@shared/contract/usage';
import { PADDING, RECORD } from '../../etcd/calls/page-limit';

/** Values of a few kilobytes can leave half of their pages empty. */
const MAX_PADDING = 2;
/** An empty database and its leases and users take some room, too. Bytes. */
const SLACK = 2 ** 20;

interface Found {
  readonly total: Amounts;
  /** The versions and deletions that were found. */
  readonly records: number;
  /** The database's size in use; null when it is unknown, or the scan covered only a part. */
  readonly inUse: number | null;
  readonly isEstimate: boolean;
}

/** Relates the bytes of keys and values to the size of the database: see `UsageScan`. */
export function storedSize({ total, records, inUse, isEstimate }: Found) {
  const live = total.liveBytes + total.keys * RECORD;
  const all = amountOf(total, 'bytes') + records * RECORD;
  const isUnexplained = inUse !== null && isEstimate && inUse > all * MAX_PADDING + SLACK;
  const padding = inUse === null || all === 0 || isUnexplained ? PADDING : Math.max(1, inUse / all);
  return {
    liveStoredBytes: Math.round(live * padding),
    unexplainedBytes: isUnexplained ? Math.round(inUse - all * PADDING) : 0,
  };
}
