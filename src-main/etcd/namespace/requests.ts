import { isMessage, type Message } from '@bufbuild/protobuf';
import type { KeyRange } from '@shared/contract/keys';
import {
  CampaignRequestSchema,
  type LeaderKey,
  LeaderRequestSchema,
  ProclaimRequestSchema,
  ResignRequestSchema,
} from '../gen/election_pb';
import {
  DeleteRangeRequestSchema,
  PutRequestSchema,
  RangeRequestSchema,
  type RequestOp,
  TxnRequestSchema,
} from '../gen/kv_pb';
import { LockRequestSchema, UnlockRequestSchema } from '../gen/lock_pb';
import { WatchRequestSchema } from '../gen/watch_pb';
import { keyInto, rangeInto } from './ranges';

/**
 * The request with the namespace before each of its keys. Requests about users and roles stay as they are: they name etcd's own keys.
 * An empty key stays empty where etcd refuses it.
 */
export function intoNamespace<M extends Message>(namespace: Uint8Array, request: M): M {
  return namespace.length === 0 ? request : { ...request, ...changedFields(namespace, request) };
}

function changedFields(namespace: Uint8Array, request: Message): object {
  const key = (of: Uint8Array) => (of.length === 0 ? of : keyInto(namespace, of));
  const range = (of: KeyRange) => (of.key.length === 0 ? {} : rangeInto(namespace, of));
  const leader = (of?: LeaderKey) => of && { ...of, name: key(of.name), key: key(of.key) };
  const operation = ({ request: { case: kind, value }, ...rest }: RequestOp) => ({
    ...rest,
    request: { case: kind, value: value && intoNamespace(namespace, value) },
  });

  if (isMessage(request, RangeRequestSchema) || isMessage(request, DeleteRangeRequestSchema))
    return range(request);
  if (isMessage(request, PutRequestSchema) || isMessage(request, UnlockRequestSchema))
    return { key: key(request.key) };
  if (isMessage(request, TxnRequestSchema)) {
    return {
      compare: request.compare.map((each) => ({ ...each, ...range(each) })),
      success: request.success.map(operation),
      failure: request.failure.map(operation),
    };
  }
  if (isMessage(request, WatchRequestSchema) && request.requestUnion.case === 'createRequest') {
    const { value } = request.requestUnion;
    return { requestUnion: { case: 'createRequest', value: { ...value, ...rangeInto(namespace, value) } } };
  }
  if (isMessage(request, ProclaimRequestSchema) || isMessage(request, ResignRequestSchema))
    return { leader: leader(request.leader) };
  const isNamed =
    isMessage(request, LockRequestSchema) ||
    isMessage(request, CampaignRequestSchema) ||
    isMessage(request, LeaderRequestSchema);
  return isNamed ? { name: key(request.name) } : {};
}
