import { bytesEqual } from '@shared/bytes';
import { type Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import { asFailure } from '../failures';
import type { EtcdClient } from '../links/client';
import type { EndpointLink } from '../links/endpoint-link';
import { verdictOf } from '../verdict';
import { fromOwnStore, range } from '../calls/kv';
import { kvCalls } from '../calls/kv-answers';
import { losesDeletions } from './known-bugs';

/** The start of a watch at a member. */
export interface WatchStart {
  readonly key: Uint8Array;
  /** The first revision that is wanted. */
  readonly start: bigint;
  /** The revision of the member when it took the watch. */
  readonly reached: bigint;
  readonly link: EndpointLink;
  readonly signal: AbortSignal;
}

/** After this time a server has caught up with what a new watch wants (mvcc's syncWatchersLoop runs every 100 ms). */
const CATCH_UP_MS = 500;

/**
 * Whether nothing can be missing at the start of a watch; false when deletions at that very revision may be. When the
 * member is behind what was already seen, it may have another history: a read is then made, and its answer tells the
 * client's lineage. Costs nothing in most cases, else one to three reads of one key. Fails as `range` does.
 */
export async function startIsCertain(client: EtcdClient, watch: WatchStart): Promise<boolean> {
  const { start, reached, link, signal } = watch;
  if (start > reached + 1n) await isCompacted(client, watch, 0n);
  if (start > reached || !losesDeletions(link.version)) return true;
  await pause(CATCH_UP_MS, signal);
  if (!(await isCompacted(client, watch, start - 1n))) return true;
  // A compaction above the start has ended the watch.
  return isCompacted(client, watch, start);
}

/** A member reads one key from its own store within this time, or longer on a slow link. Milliseconds. */
const LANDMARK_MS = 2000;

/**
 * Tells the client's lineage when the member lacks a landmark. That reveals a restored cluster that has already passed
 * the old revision. Costs a read of one key for each, which needs no leader. A read that etcd refuses proves nothing, as after a
 * compaction. Returns the failure of a read that got no answer, and null when all did.
 */
export async function checkLandmarks(
  client: EtcdClient,
  link: EndpointLink,
  signal: AbortSignal,
  landmarks = client.lineage.landmarks,
): Promise<Failure | null> {
  const { lineage } = client;
  const asked = lineage.ask();
  const options = { signal, deadlineMs: client.limitMs(LANDMARK_MS), stretches: true };
  const failures: Failure[] = [];
  const checks = landmarks.map(async (landmark) => {
    const { kind, key, value, modRevision: revision } = landmark;
    const request = { key, revision, keysOnly: !value, ...fromOwnStore() };
    const answer = await link.channel
      .unary(kvCalls.range, request, options)
      .catch((error: unknown) => void failures.push(asFailure(error)));
    const found = answer?.kvs[0]?.modRevision ?? 0n;
    // A server that ignores the revision proves nothing either.
    if (!answer?.header || answer.header.revision < revision || found > revision) return;
    const isOtherValue = value !== undefined && !answer.kvs.some((kv) => bytesEqual(kv.value, value));
    if (isOtherValue || found !== (kind === 'put' ? revision : 0n))
      lineage.lacks(asked, landmark, answer.header);
  });
  await Promise.all(checks);
  return failures.find((failure) => ['unclear', 'elsewhere'].includes(verdictOf(failure))) ?? null;
}

/** As `checkLandmarks`, at any member. Call it before a listing, which replaces the landmarks. Fails as `range` does. */
export async function checkHistory(client: EtcdClient, signal: AbortSignal): Promise<void> {
  if (client.lineage.landmarks.length === 0) return;
  const check = async (link: EndpointLink, attempt: AbortSignal) => {
    const failure = await checkLandmarks(client, link, attempt);
    if (failure) throw failure;
  };
  await client.readAtOne('Range', check, signal);
}

/** Whether the member is known to still have `revision`, or has not reached it. Reads one key, which needs no leader. Never fails. */
export function stillHas(
  link: EndpointLink,
  key: Uint8Array,
  revision: bigint,
  signal: AbortSignal,
): Promise<boolean> {
  const options = { signal, deadlineMs: link.patience.answerMs(LANDMARK_MS), stretches: true };
  return link.channel
    .unary(kvCalls.range, { key, revision, keysOnly: true, ...fromOwnStore() }, options)
    .then(
      () => true,
      (error: unknown) => isFailure(error) && error.code === 'REVISION_FUTURE',
    );
}

/** Whether the key cannot be read at a revision any more; 0 for the present. */
async function isCompacted(
  client: EtcdClient,
  { key, signal }: WatchStart,
  revision: bigint,
): Promise<boolean> {
  try {
    await range(client, { key, revision, keysOnly: true }, { signal });
    return false;
  } catch (error) {
    const failure = asFailure(error);
    if (failure.code === 'REVISION_COMPACTED') return true;
    if (failure.code === 'REVISION_FUTURE') return false;
    throw failure;
  }
}
