import { DEPTH_FACTOR } from '@shared/contract/history';
import type { KeyRange } from '@shared/contract/keys';
import { Failure } from '../../base/failure';
import { pause } from '../../base/live';
import { databaseBytes } from '../calls/page-limit';
import { Event_EventType, type KeyValue } from '../gen/mvcc_pb';
import { leadsToProxy } from '../watch/proxy';
import { WatchSession } from '../watch/watch';
import type { Reader, Revisions } from './span';

/*
 * Only a watch tells of past deletions. For a watch that starts in the past, etcd loads every revision from there to the present, of all
 * keys and with their values, and writes wait meanwhile. It does so again for each 1,000 revisions that it sends (mvcc's syncWatchers).
 */

/** What a replay that nobody asked for may make etcd load. */
const FREE = { bytes: 32 * 2 ** 20, maxRevisions: 20_000, minRevisions: 200 };

/** A watch that still counts as caught up after this much silence has nothing more to send: see `Lag`. Milliseconds. */
const QUIET_MS = 1200;
/** Old servers and the proxy do not say reliably that they are still loading, so they get this much more for each revision. */
const QUIET_MS_PER_REVISION = 0.01;
const STEP_MS = 25;

/** What a search of that depth may make etcd load. Bytes. */
export const searchBytes = (depth: number) => FREE.bytes * DEPTH_FACTOR ** depth;

/** The revision after which a search of that depth begins. Costs one Status call. */
export async function searchStart({ client, signal }: Reader, { oldest, newest }: Revisions, depth: number) {
  const revisions = Number(newest - oldest);
  if (revisions <= FREE.minRevisions) return oldest;
  const bytes = (await databaseBytes(client, signal)) ?? Infinity;
  const fitting = Math.floor((revisions * FREE.bytes) / bytes);
  const free = Math.min(Math.max(fitting, FREE.minRevisions), FREE.maxRevisions);
  return newest - BigInt(Math.min(free * DEPTH_FACTOR ** depth, revisions));
}

export interface Replay {
  readonly ranges: readonly KeyRange[];
  /** The revisions after `after`, up to and including `upTo`. */
  readonly after: bigint;
  readonly upTo: bigint;
  /** Gets the changes of each range in order. Bytes are views: copy what you keep. What it throws ends the replay. */
  readonly take: (kv: KeyValue, isDeleted: boolean, replaced?: KeyValue) => void;
  /** Whether `take` also gets the version that a change replaced. */
  readonly prevKv?: boolean;
  /** Called after each batch, with the revision that all ranges have reached. */
  readonly progress?: (revision: bigint) => void;
}

/**
 * Replays changes, and ends at the first one after `upTo`. Without such a change it takes over a second to be sure of the end.
 * REVISION_COMPACTED, WENT_BACK, CANCELLED, and what a watch is refused with.
 */
export async function replay(reader: Reader, asked: Replay): Promise<void> {
  const { ranges, after, upTo, take, progress, prevKv = false } = asked;
  if (upTo <= after) return;
  const { client, log, signal } = reader;
  const isProxy = await leadsToProxy(await client.pick());
  const quietMs = client.limitMs(QUIET_MS) + Number(client.lineage.newest - after) * QUIET_MS_PER_REVISION;
  const errors: unknown[] = [];
  const compacted = (to: bigint) =>
    errors.push(new Failure('REVISION_COMPACTED', { revision: String(after), compacted: String(to) }));

  const watches = ranges.map((range) => {
    const watch = { reached: after, quietMs: 0, isDone: false };
    const session = new WatchSession(
      client,
      { ...range, startRevision: after + 1n, prevKv },
      {
        events(events) {
          if (watch.isDone || errors.length > 0) return;
          watch.quietMs = 0;
          try {
            for (const { type, kv, prevKv: replaced } of events) {
              if (kv && kv.modRevision <= upTo) take(kv, type === Event_EventType.DELETE, replaced);
              watch.reached = kv?.modRevision ?? watch.reached;
            }
          } catch (error) {
            errors.push(error);
          }
          progress?.(
            watches.reduce((min, each) => (each.watch.reached < min ? each.watch.reached : min), upTo),
          );
        },
        gap: ({ compactRevision }) => compacted(compactRevision),
        uncertain: compacted,
        wentBack: ({ from }) => errors.push(new Failure('WENT_BACK', { revision: String(from) })),
      },
      log,
    );
    return { watch, session };
  });

  try {
    while (watches.some(({ watch }) => !watch.isDone)) {
      await pause(STEP_MS, signal);
      if (signal.aborted || client.disposed) throw new Failure('CANCELLED', { action: 'Watch' });
      if (errors.length > 0) throw errors[0];
      for (const { watch, session } of watches.filter((each) => !each.watch.isDone)) {
        const state = session.state.value;
        if (state.kind === 'failed') throw new Failure(state.failure.code, state.failure.data);
        // The proxy answers no progress request, so a quiet watch always seems behind there.
        const isCaughtUp = state.kind === 'open' && (state.behind === null || isProxy);
        // Counted in steps, so that a busy engine does not take its own delay for silence.
        watch.quietMs = isCaughtUp ? watch.quietMs + STEP_MS : 0;
        watch.isDone = watch.reached > upTo || (session.revision ?? 0n) >= upTo || watch.quietMs >= quietMs;
        if (!watch.isDone) continue;
        watch.reached = upTo;
        session.dispose();
      }
    }
  } finally {
    for (const { session } of watches) session.dispose();
  }
}
