import * as v from 'valibot';
import { bytes } from './base/bytes';
import { int64 } from './base/numbers';
import { live } from './base/procedures';

/** Sizes are bytes of keys and values, without what the database adds to each. */
const amounts = v.object({
  /** The keys that exist. */
  keys: v.number(),
  liveBytes: v.number(),
  /** Earlier versions and deleted keys, which a compaction would free. */
  historyBytes: v.number(),
  /** Puts and deletions since the last compaction. */
  writes: v.number(),
});

/** A folder, or a single key. */
const usageRow = v.object({ path: bytes, isFolder: v.boolean(), ...amounts.entries });

const usageSummary = v.object({
  /** When the scan ended; ISO 8601, UTC. */
  at: v.string(),
  revision: int64,
  /** The revision of the last compaction; 1 if there was none. */
  oldest: int64,
  /** `namespace` and `permitted` cover only a part of the database: the connection's namespace, or what the user may read. */
  scope: v.picklist(['all', 'namespace', 'permitted']),
  total: amounts,
  /** An estimate of the room that the live keys take in the database, with its records and partly filled pages. */
  liveStoredBytes: v.number(),
  /** Whether `historyBytes` and `writes` are estimates. */
  isEstimate: v.boolean(),
  /** Up to five places with the most bytes, live and history together, and with the most writes. None contains another. */
  largest: v.array(usageRow),
  busiest: v.array(usageRow),
});
export type UsageSummary = v.InferOutput<typeof usageSummary>;

export const usageState = v.object({ since: v.string() });

export const usage = {
  /** The state of the area. */
  watch: live(v.object({}), usageState),
};

export const usageJobs = {} as const;
