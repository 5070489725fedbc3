import { type Verdict, verdictOn } from '@shared/contract/workload';
import type { HistoryLine } from './history';
import { isLinearizable } from './search';

/** The search of all keys gives up after this time. Milliseconds. */
const SEARCH_MS = 10_000;

/** Counts keys: a history is linearizable if that of each key is. */
export function bySearch(lines: readonly HistoryLine[]): Verdict {
  const answered = lines.filter(({ outcome }) => outcome === 'ok');
  const ofKeys = new Map<string, HistoryLine[]>(answered.map(({ key }) => [key, []]));
  for (const line of lines) ofKeys.get(line.key)?.push(line);
  const deadline = performance.now() + SEARCH_MS;
  const results = [...ofKeys.values()].map((ofKey) =>
    performance.now() < deadline ? isLinearizable(ofKey) : null,
  );
  const decided = results.filter((result) => result !== null);
  return verdictOn(
    decided.length,
    decided.filter((result) => !result).length,
    decided.length === results.length,
  );
}

/** What a watch on a workload's keys delivered. */
export interface Watched {
  readonly events: { readonly revision: bigint; readonly value: string | null }[];
  /** The revisions that it said a compaction had removed. */
  readonly gaps: { readonly lostFrom: bigint; readonly lostTo: bigint }[];
}

/** Each acknowledged write must come at its revision, no write twice, all in order, and none that etcd refused. */
export function ofWatch(lines: readonly HistoryLine[], { events, gaps }: Watched): Verdict {
  const writes = lines.filter(({ operation, outcome }) => operation === 'put' && outcome !== 'failed');
  const awaited = new Set(writes.map(({ value }) => value));
  const untrue = events.filter(
    ({ revision, value }, index) => !awaited.delete(value) || revision <= (events[index - 1]?.revision ?? 0n),
  );
  const delivered = new Map(events.map(({ revision, value }) => [revision, value]));
  const absent = writes.flatMap(({ revision, value }) =>
    revision === null || delivered.get(BigInt(revision)) === value ? [] : [BigInt(revision)],
  );
  const unexcused = absent.filter(
    (revision) => !gaps.some(({ lostFrom, lostTo }) => revision >= lostFrom && revision <= lostTo),
  );
  // What is later than the last event may still be on its way.
  const missed = unexcused.filter((revision) => revision <= (events.at(-1)?.revision ?? 0n));
  return verdictOn(events.length, untrue.length + missed.length, missed.length === unexcused.length);
}

/** A lease that nobody renewed: its TTL, and the time from asking for it until its key was seen to be gone. Milliseconds. */
export interface LeaseLife {
  readonly ttlMs: number;
  readonly livedMs: number;
}

export function ofLeases(lives: readonly LeaseLife[]): Verdict {
  return verdictOn(lives.length, lives.filter(({ ttlMs, livedMs }) => livedMs < ttlMs).length);
}

/** A write by the holder of a lock. Its token is the revision at which it began to wait for the lock. */
export interface FencedWrite {
  readonly revision: bigint;
  readonly token: bigint;
}

/** Holders take turns in the order of their tokens, so a lower token after a higher one shows two holders at once. */
export function ofLock(writes: readonly FencedWrite[]): Verdict {
  const inOrder = writes.toSorted((one, other) => Number(one.revision - other.revision));
  return verdictOn(
    writes.length,
    inOrder.filter(({ token }, index) => token < (inOrder[index - 1]?.token ?? 0n)).length,
  );
}
