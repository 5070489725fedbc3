import * as v from 'valibot';
import { MAX_DELIMITERS } from '../delimiters';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { count, int64 } from './base/numbers';
import { live, procedure } from './base/procedures';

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
export type Amounts = v.InferOutput<typeof amounts>;

/** A folder, or a single key. A key that is longer than `MAX_PATH` is cut one byte after that. */
const usageRow = v.object({ path: bytes, isFolder: v.boolean(), ...amounts.entries });
export type UsageRow = v.InferOutput<typeof usageRow>;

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

const keyUsage = v.object({
  ...usageRow.entries,
  /** The versions that the database still holds, with the present one. */
  versions: v.number(),
  /** etcd's own count, from the key's creation; 0 for a deleted key. */
  version: v.number(),
});
export type KeyUsage = v.InferOutput<typeof keyUsage>;

const depth = v.pipe(count, v.maxValue(12));

const usageScan = v.object({
  ...usageSummary.entries,
  depth,
  /** Every change after this revision was read. While it is later than `oldest`, a greater depth reads more. */
  readAfter: int64,
  /** Bytes of the database that the keys found do not account for; 0 when that is little, or unknown. */
  unexplainedBytes: v.number(),
  /** By live and history bytes together. */
  largestKeys: v.array(keyUsage),
  mostVersions: v.array(keyUsage),
});
export type UsageScan = v.InferOutput<typeof usageScan>;

const usageState = v.object({
  /** The latest scan's job, unless that has ended well. */
  job: v.nullable(v.string()),
  /** The latest finished scan. */
  scan: v.nullable(usageScan),
});
export type UsageState = v.InferOutput<typeof usageState>;

/** What rows are ranked by. `bytes` is live and history together. */
export const measures = ['bytes', 'liveBytes', 'historyBytes', 'keys', 'writes'] as const;
export type Measure = (typeof measures)[number];

export function amountOf(of: Amounts, measure: Measure): number {
  return measure === 'bytes' ? of.liveBytes + of.historyBytes : of[measure];
}

const usageFolder = v.object({
  /** The folder that is listed. It is below the one asked for when that holds nothing but one folder. */
  path: bytes,
  total: amounts,
  /** The first 50 by the measure. A folder that holds nothing but one folder has the path of that. */
  rows: v.array(usageRow),
  /** All that has no row; null for nothing. */
  rest: v.nullable(amounts),
});
export type UsageFolder = v.InferOutput<typeof usageFolder>;

const scanRequest = v.object({
  connection: connectionRef,
  /** Where folders end, as in the key tree. */
  delimiters: v.pipe(v.array(bytes), v.maxLength(MAX_DELIMITERS)),
  /** How far back changes are read one by one: see `depth` in `history.ts`. */
  depth: v.optional(depth, 0),
});
export type ScanRequest = v.InferOutput<typeof scanRequest>;

/** What fills a cluster's database: its keys and their history, by folder. */
export const usage = {
  watch: live(v.object({ connection: connectionRef }), usageState),
  /** Starts a job that reads every value that the user may read, or returns the one that runs. */
  scan: procedure.input(scanRequest).output(v.object({ job: v.string() })),
  /** Starts that job only if the database is so small that no server notices. */
  scanIfSmall: procedure.input(scanRequest).output(v.void()),
  /** A folder of the latest scan; the nearest one around it if the scan has no such folder. NOT_FOUND before the first scan. */
  folder: procedure
    .input(v.object({ connection: connectionRef, path: bytes, by: v.picklist(measures) }))
    .output(usageFolder),
};

export const usageJobs = {
  scanUsage: {
    about: v.object({}),
    steps: { changes: v.object({}), keys: v.object({}), versions: v.object({}) },
    result: v.object({ count }),
  },
} as const;
