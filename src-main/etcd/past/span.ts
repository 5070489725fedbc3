import { MAX_INT64 } from '@shared/contract/base/numbers';
import type { KeyRange } from '@shared/contract/keys';
import { Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import type { Log } from '../../base/log';
import { isRefusal, withPermitted } from '../calls/grants';
import { range } from '../calls/kv';
import type { EtcdClient } from '../client/client';
import { mergeRanges } from '../ranges';
import { oldestRevision } from '../watch/oldest-revision';

/** What a read of the past needs. */
export interface Reader {
  readonly client: EtcdClient;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/** The revisions that can be read. */
export interface Revisions {
  readonly oldest: bigint;
  readonly newest: bigint;
}

/** etcd tells nobody of a compaction, so it is asked this often. Milliseconds. */
const POLL_MS = 2000;

/** The parts of a range that the user may read, at least one. PERMISSION_DENIED. */
export async function readableIn({ client, signal }: Reader, whole: KeyRange) {
  // etcd checks the permission before the revision, so this visits no key.
  const error: unknown = await range(
    client,
    { ...whole, revision: MAX_INT64, countOnly: true },
    { signal },
  ).then(
    () => null,
    (failure: unknown) => withPermitted(client, whole, failure),
  );
  if (error === null || (isFailure(error) && error.code === 'REVISION_FUTURE'))
    return { ranges: [whole], key: whole.key, isPartial: false };
  const permitted = (isRefusal(error) && error.data.permitted) || [];
  const ranges = mergeRanges(permitted.filter(({ access }) => access !== 'write'));
  if (!ranges[0]) throw error as Error;
  return { ranges, key: ranges[0].key, isPartial: true };
}

/**
 * Reads `key`, which is any that the user may read, at the revision that was the oldest before. If that is compacted by now, it
 * also costs `oldestRevision`.
 */
export async function revisionsOf(reader: Reader, key: Uint8Array, oldest = 1n): Promise<Revisions> {
  const { client, log, signal } = reader;
  try {
    const { header } = await range(client, { key, revision: oldest, countOnly: true }, { signal });
    return { oldest, newest: header?.revision ?? oldest };
  } catch (error) {
    if (!isFailure(error) || error.code !== 'REVISION_COMPACTED') throw error;
    const later = await oldestRevision(client, { key, revision: oldest }, log, signal);
    if (later === null)
      throw new Failure('REVISION_COMPACTED', { revision: String(oldest), compacted: null });
    return revisionsOf(reader, key, later);
  }
}

/** Yields the revisions at once and after each change, until the signal aborts. Outlasts an outage once it has begun. */
export async function* followRevisions(reader: Reader, key: Uint8Array, known?: Revisions) {
  const { client, signal } = reader;
  let last = known ?? (await revisionsOf(reader, key));
  let { epoch } = client.lineage;
  yield last;
  for (;;) {
    await pause(POLL_MS, signal);
    if (signal.aborted) return;
    const asked = client.lineage.epoch;
    const now = await revisionsOf(reader, key, asked === epoch ? last.oldest : 1n).catch((error: unknown) => {
      if (!isFailure(error)) throw error;
    });
    if (!now) continue;
    epoch = asked;
    if (now.oldest !== last.oldest || now.newest !== last.newest) yield (last = now);
  }
}
