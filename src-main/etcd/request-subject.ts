import type { Message } from '@bufbuild/protobuf';
import { isMessage } from '@bufbuild/protobuf';
import { toText } from '@shared/bytes';
import { MAX_PATH } from '@shared/contract/keys';
import { AuthenticateRequestSchema } from './gen/auth_pb';
import { CampaignRequestSchema, LeaderRequestSchema } from './gen/election_pb';
import type { RequestOp, TxnRequest } from './gen/kv_pb';
import {
  CompactionRequestSchema,
  DeleteRangeRequestSchema,
  PutRequestSchema,
  RangeRequestSchema,
  TxnRequestSchema,
} from './gen/kv_pb';
import {
  LeaseGrantRequestSchema,
  LeaseKeepAliveRequestSchema,
  LeaseRevokeRequestSchema,
  LeaseTimeToLiveRequestSchema,
} from './gen/lease_pb';
import { LockRequestSchema, UnlockRequestSchema } from './gen/lock_pb';
import { WatchCreateRequestSchema } from './gen/watch_pb';
import { hexId } from './ids';

/** What a request is about, as far as the text of a failure needs it. Keys are given as displayed text. */
export interface RequestSubject {
  /** The key, the `[key, end)` of a range, or the first key of a transaction. */
  readonly key?: string;
  readonly lease?: string;
  /** For a transaction: how many different leases it names. */
  readonly leases?: number;
  /** Seconds. */
  readonly ttl?: number;
  readonly revision?: string;
  readonly user?: string;
  /** For a transaction: the length of its longer branch. */
  readonly operations?: number;
}

/** Extracts what a request is about. */
export function subjectOf(request: Message): RequestSubject {
  if (isMessage(request, RangeRequestSchema))
    return { key: rangeText(request.key, request.rangeEnd), revision: String(request.revision) };
  if (isMessage(request, WatchCreateRequestSchema))
    return { key: rangeText(request.key, request.rangeEnd), revision: String(request.startRevision) };
  if (isMessage(request, DeleteRangeRequestSchema)) return { key: rangeText(request.key, request.rangeEnd) };
  if (isMessage(request, PutRequestSchema)) return { key: textOf(request.key), lease: hexId(request.lease) };
  if (isMessage(request, TxnRequestSchema)) return subjectOfTxn(request);
  if (isMessage(request, CompactionRequestSchema)) return { revision: String(request.revision) };
  if (isMessage(request, LeaseGrantRequestSchema))
    return { lease: hexId(request.ID), ttl: Number(request.TTL) };
  if (
    isMessage(request, LeaseRevokeRequestSchema) ||
    isMessage(request, LeaseTimeToLiveRequestSchema) ||
    isMessage(request, LeaseKeepAliveRequestSchema)
  )
    return { lease: hexId(request.ID) };
  if (isMessage(request, LockRequestSchema) || isMessage(request, CampaignRequestSchema))
    return { key: textOf(request.name), lease: hexId(request.lease) };
  if (isMessage(request, UnlockRequestSchema)) return { key: textOf(request.key) };
  if (isMessage(request, LeaderRequestSchema)) return { key: textOf(request.name) };
  if (isMessage(request, AuthenticateRequestSchema)) return { user: request.name };
  return {};
}

function subjectOfTxn({ compare, success, failure }: TxnRequest): RequestSubject {
  const operations = Math.max(success.length, failure.length, compare.length);
  const parts = [...success, ...failure].flatMap(partOf);
  const [first = compare[0] && { key: rangeText(compare[0].key, compare[0].rangeEnd) }] = parts;
  const leases = new Set(parts.flatMap(({ lease = '0' }) => (lease === '0' ? [] : lease)));
  const [lease] = leases;
  return { ...first, ...(lease !== undefined && { lease }), leases: leases.size, operations };
}

function partOf({ request }: RequestOp): RequestSubject[] {
  return request.value === undefined ? [] : [subjectOf(request.value)];
}

function rangeText(key: Uint8Array, end: Uint8Array): string {
  return end.length === 0 ? textOf(key) : `[${textOf(key)}, ${textOf(end)})`;
}

/** Cuts a key that is too long to open. A page of a listing can begin with a key of a megabyte. */
function textOf(key: Uint8Array): string {
  return key.length > MAX_PATH ? `${toText(key.subarray(0, MAX_PATH))}…` : toText(key);
}
