import type { ScanRequest, UsageScan } from '@shared/contract/usage';
import { Segments } from '../../base/bytes/segments';
import { isFailure } from '../../base/failure';
import { ALL_KEYS, range } from '../../etcd/calls/kv';
import { databaseBytes } from '../../etcd/calls/page-limit';
import { searchBytes } from '../../etcd/past/replay';
import { type Reader, revisionsOf } from '../../etcd/past/span';
import type { JobReport } from '../../jobs/running-job';
import type { OpenConnection, SourceOpener } from '../../sources/source';
import { amountsOf } from './amounts';
import type { UsageNode } from './folder-totals';
import { type Gap, sampleOf } from './key-history';
import { peakBetween } from './past-keys';
import { readRecentChanges, RecentChanges } from './recent-changes';
import { storedSize } from './stored-size';
import { Tally } from './tally';
import { sampledBytes } from './version-sizes';
import { walk } from './walk';

interface Scanner extends Reader, JobReport<'scanUsage'> {
  readonly sources: SourceOpener;
}

export interface Scanned {
  readonly scan: Omit<UsageScan, 'largest' | 'busiest'>;
  readonly root: UsageNode;
}

/** Kubernetes compacts every five minutes, which takes away the oldest revision that a scan reads. */
const MAX_TRIES = 3;

/** Measures the keys that the user may read, and their history. Begins again after a compaction. Fails as a key source does. */
export async function scanUsage(scanner: Scanner, request: ScanRequest): Promise<Scanned> {
  const { connection } = request;
  for (let tries = 1; ; tries++) {
    const source = await scanner.sources.open(
      { kind: 'connection', connection, prefix: new Uint8Array() },
      scanner.signal,
    );
    try {
      return await scanSource(scanner, source, request);
    } catch (error) {
      const isCompacted = isFailure(error) && ['SCAN_COMPACTED', 'REVISION_COMPACTED'].includes(error.code);
      if (!isCompacted || tries === MAX_TRIES) throw error;
    } finally {
      await source.dispose();
    }
  }
}

async function scanSource(
  scanner: Scanner,
  source: OpenConnection,
  { delimiters, depth }: ScanRequest,
): Promise<Scanned> {
  const { client, signal, step, progress } = scanner;
  const { ranges, revision: newest, count } = source;
  const reader = { ...scanner, expected: client.lineage.present, inCluster: count };
  const segments = new Segments(delimiters);
  progress({ done: 0, total: count, unit: 'keys' });

  step('changes', {});
  const inUse = await databaseBytes(client, signal);
  const { oldest } = await revisionsOf(reader, ranges[0]?.key ?? ALL_KEYS);
  const recent = await readRecentChanges(reader, {
    ranges,
    revisions: { oldest, newest },
    depth,
    segments,
  }).catch((error: unknown) => {
    // A server that serves reads but no watch of the past still gives an estimate.
    if (signal.aborted || !isFailure(error) || error.code === 'REVISION_COMPACTED') throw error;
    return new RecentChanges(newest, segments);
  });
  const peak = await peakBetween(reader, ranges, [oldest, recent.after]);

  step('keys', {});
  const tally = new Tally(segments);
  await walk(reader, {
    ranges,
    pages: source.pages({ signal }),
    revisions: [...new Set([oldest, peak ?? oldest, recent.after])],
    recent,
    onKey: (facts) => tally.addKey(facts),
    onFolder: (changes) => tally.addFolder(changes),
    progress: (done) => progress({ done, total: count, unit: 'keys' }),
  });

  const isEstimate = recent.after > oldest || !recent.isComplete;
  if (isEstimate) step('versions', {});
  const { root, ...keys } = await tally.finish(gapSampler(reader, oldest));
  const scope = source.isPartial ? 'permitted' : client.namespace.length > 0 ? 'namespace' : 'all';
  const total = amountsOf(root);
  const scan = {
    at: new Date().toISOString(),
    revision: String(newest),
    oldest: String(oldest),
    readAfter: String(recent.after),
    ...storedSize({ total, records: tally.records, inUse: scope === 'all' ? inUse : null, isEstimate }),
    ...keys,
    depth,
    scope,
    total,
    isEstimate,
  } as const;
  return { scan, root };
}

/** Reads single versions, up to twice the bytes of a replay that nobody asked for. */
function gapSampler({ client, signal }: Reader, oldest: bigint) {
  let left = 2 * searchBytes(0);
  return (key: Uint8Array, gap: Gap) =>
    sampledBytes(gap, oldest, async (revision) => {
      const [found] = left > 0 ? (await range(client, { key, revision }, { signal })).kvs : [];
      left -= found?.value.length ?? 0;
      return found ? sampleOf(found) : null;
    });
}
