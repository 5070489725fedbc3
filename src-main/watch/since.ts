import type { KeyRange } from '@shared/contract/keys';
import type { WatchMarker } from '@shared/contract/watch';
import { isFailure } from '../base/failure';
import type { WatchSource } from './feed';

/** Where a watch begins: at a revision, or now (null). `marker` explains that in the log. */
export interface Start {
  readonly from: string | null;
  readonly marker?: WatchMarker | undefined;
}

/** The start for the changes of the last minutes, as far as their revisions are known and not compacted. Fails as `beginning` does. */
export async function startSince(
  source: WatchSource,
  range: KeyRange,
  minutes: number,
  signal?: AbortSignal,
): Promise<Start> {
  const wanted = Date.now() - minutes * 60_000;
  // This notices a restore, after which the times of the old history are forgotten.
  await source.beginning(range, null, signal);
  const known = source.seenAround(wanted);
  const since = { kind: 'since', seen: new Date(known?.at ?? Date.now()).toISOString() } as const;
  try {
    const from = await source.beginning(range, known && known.revision + 1n, signal);
    return {
      from: from.toString(),
      marker: { ...since, reach: known && known.at <= wanted ? 'whole' : 'unknown' },
    };
  } catch (error) {
    const failure = isFailure(error) ? error.value : null;
    if (failure?.code !== 'REVISION_COMPACTED' || failure.data.compacted === null) throw error;
    return { from: failure.data.compacted, marker: { ...since, reach: 'compacted' } };
  }
}
