import { bytesEqual } from '@shared/bytes';
import type { KeyRange } from '@shared/contract/keys';
import { type Failure, isFailure } from '../../base/failure';
import { pause } from '../../base/live';
import { asFailure } from '../failures';
import type { ChannelCallOptions } from '../client/call-options';
import type { EtcdClient } from '../client/client';
import type { Upstream } from '../client/upstream';
import { retryVerdictOf } from '../retry-verdict';
import { fromOwnStore, range } from '../calls/kv';
import { SAFE_KEYS } from '../calls/page-limit';
import { readSmallRange } from '../calls/small-range';
import { KV } from '../gen/kv_pb';
import { isOverLimit } from '../calls/value-pages';

/** The start of a watch at a member. */
export interface WatchStart {
  readonly key: Uint8Array;
  /** The first revision that is wanted. */
  readonly start: bigint;
  /** The revision of the member when it took the watch. */
  readonly reached: bigint;
  readonly signal: AbortSignal;
}

/** After this time a server has caught up with what a new watch wants (mvcc's syncWatchersLoop runs every 100 ms). */
const CATCH_UP_MS = 500;

/**
 * When the member is behind what was already seen, it may have another history. A read is then made, and its answer tells the
 * client's lineage. Fails as `range` does.
 */
export async function checkAhead(
  client: EtcdClient,
  { key, start, reached, signal }: WatchStart,
): Promise<void> {
  if (start > reached + 1n) await range(client, { key, keysOnly: true }, { signal });
}

/**
 * Whether a member that `losesDeletions` is known to have kept those of the watch's start. It has, if the revision before is not compacted
 * once it has caught up. `caughtUp` ends the wait for that. Reads one key. Never fails; null when the read gets no answer.
 */
export async function startIsCertain(
  client: EtcdClient,
  { key, start, signal }: WatchStart,
  caughtUp: AbortSignal,
): Promise<boolean | null> {
  await pause(CATCH_UP_MS, caughtUp);
  return range(client, { key, revision: start - 1n, keysOnly: true }, { signal }).then(
    () => true,
    (error: unknown) => (isFailure(error) && !gotNoAnswer(error) ? false : null),
  );
}

/** A member reads one key from its own store within this time, or longer on a slow link. Milliseconds. */
const LANDMARK_MS = 2000;
/** More than the key and the value of any landmark, with the rest of an answer. */
const LANDMARK_BYTES = 16_384;
/** Far more than the keys that `checkKeys` is asked to compare. */
const KEYS_BOUNDS = { keys: 10_000, bytes: 2 ** 20, pages: { first: SAFE_KEYS, max: 1000 } };

/** Options for reading one key and at most a short value from a member's own store. */
export function smallRead(client: EtcdClient, signal: AbortSignal): ChannelCallOptions {
  return { signal, deadlineMs: client.limitMs(LANDMARK_MS), extendsDeadline: true, maxBytes: LANDMARK_BYTES };
}

/**
 * Tells the client's lineage when the member lacks a landmark. That reveals a restored cluster that has already passed
 * the old revision. Costs a read of one key for each, which needs no leader. A compacted one costs a second read; any other
 * refusal proves nothing. Returns the failure of a read that got no answer, and null when all did.
 */
export async function checkLandmarks(
  client: EtcdClient,
  upstream: Upstream,
  signal: AbortSignal,
  landmarks = client.lineage.landmarks,
): Promise<Failure | null> {
  const { lineage } = client;
  const asked = lineage.ask();
  const options = smallRead(client, signal);
  const failures: Failure[] = [];
  const checks = landmarks.map(async (landmark) => {
    const { kind, key, value, modRevision: revision } = landmark;
    const read = (keysOnly: boolean, at = revision) =>
      upstream.channel.unary(KV.method.range, { key, revision: at, keysOnly, ...fromOwnStore() }, options);
    const answer = await read(!value)
      .catch((error: unknown) => {
        // No landmark has such a long value. A read of the key alone gets the header that `lacks` needs.
        if (value && isOverLimit(error)) return read(true);
        throw error;
      })
      .catch(async (error: unknown) => {
        if (!isFailure(error) || error.code !== 'REVISION_COMPACTED') throw error;
        // A restore can mark all old revisions as compacted. A key that is older than its change still shows it.
        const now = await read(true, 0n);
        return now.kvs.some(({ modRevision }) => modRevision < revision) ? now : undefined;
      })
      .catch((error: unknown) => void failures.push(asFailure(error)));
    const found = answer?.kvs[0]?.modRevision ?? 0n;
    // A server that ignores the revision proves nothing either.
    if (!answer?.header || answer.header.revision < revision || found > revision) return;
    const isOtherValue = value !== undefined && !answer.kvs.some((kv) => bytesEqual(kv.value, value));
    if (isOtherValue || found !== (kind === 'put' ? revision : 0n))
      lineage.lacks(asked, landmark, answer.header);
  });
  await Promise.all(checks);
  return failures.find(gotNoAnswer) ?? null;
}

/**
 * Tells the client's lineage when a range had other keys at a revision than `keys`, which are in order. Costs a linearizable read of
 * the range's keys. Never fails: a read without an answer proves nothing.
 */
export async function checkKeys(
  client: EtcdClient,
  at: KeyRange & { readonly revision: bigint },
  keys: readonly Uint8Array[],
  signal: AbortSignal,
): Promise<void> {
  const asked = client.lineage.ask();
  const answer = await readSmallRange(client, { ...at, keysOnly: true }, KEYS_BOUNDS, { signal }).catch(
    () => null,
  );
  // A server that ignores the revision proves nothing either.
  if (!answer?.header || answer.kvs.some(({ modRevision }) => modRevision > at.revision)) return;
  const { kvs, header } = answer;
  const isSame = (key: Uint8Array, place: number) => bytesEqual(key, kvs[place]?.key ?? new Uint8Array());
  if (kvs.length !== keys.length || !keys.every(isSame))
    client.lineage.lacks(asked, { modRevision: at.revision }, header);
}

/** Whether all endpoints of a client, or all but one, are known to fail. */
export function hasSoleMember({ health }: EtcdClient): boolean {
  return health.value.filter(({ state }) => state !== 'fails').length <= 1;
}

/**
 * Waits until a member has caught up with its cluster, whose revision the lineage learns from that. Costs a linearizable read of
 * one key. Returns its failure when it got no answer, and null otherwise.
 */
export async function untilCaughtUp(
  client: EtcdClient,
  key: Uint8Array,
  signal: AbortSignal,
): Promise<Failure | null> {
  const failure = await range(client, { key, keysOnly: true }, { signal }).then(() => null, asFailure);
  return failure && gotNoAnswer(failure) ? failure : null;
}

/** Whether a read failed without etcd's own answer, and so proves nothing. */
export function gotNoAnswer(failure: Failure): boolean {
  return ['unclear', 'elsewhere'].includes(retryVerdictOf(failure));
}

/** As `checkLandmarks`, at any member. Call it before a listing or a new watch, which replace the landmarks. Fails as `range` does. */
export async function checkHistory(client: EtcdClient, signal?: AbortSignal): Promise<void> {
  if (client.lineage.landmarks.length === 0) return;
  const check = async (upstream: Upstream, attempt: AbortSignal) => {
    const failure = await checkLandmarks(client, upstream, attempt);
    if (failure) throw failure;
  };
  await client.readAtOne('Range', check, signal);
}
