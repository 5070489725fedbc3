import { prefixEnd } from '@shared/bytes';
import type { StoreKind } from '@shared/contract/contents';
import { isRefusal } from '../../etcd/calls/grants';
import { ALL_KEYS, range } from '../../etcd/calls/kv';
import { isOverLimit } from '../../etcd/calls/value-pages';
import { Maintenance } from '../../etcd/gen/maintenance_pb';
import { VALUE_LIMIT } from '../../etcd/limits';
import type { EtcdClient } from '../../etcd/client/client';
import { hasV2Keys } from './v2-store';

const OBJECT = /^(?:k8s\0|k8s:enc:|\{"kind":"Namespace")/;
/**
 * Prefixes, and how their first value starts in a Kubernetes store. Every cluster has namespaces; OpenShift keeps them
 * under another root. Whatever its root is, an API server notes its compactions in `compact_rev_key`.
 */
const SIGNS = [
  ['/registry/namespaces/', OBJECT],
  ['/kubernetes.io/namespaces/', OBJECT],
  ['compact_rev_key', /^\d+$/],
] as const;

/** The time limit for the v2 API over a fast link. Milliseconds. */
const V2_ANSWER_MS = 3000;

/** Recognises a store by its content. Reads three values at most. */
export async function storeKind(client: EtcdClient, signal: AbortSignal): Promise<StoreKind> {
  let revision = 0n;
  for (const [prefix, start] of SIGNS) {
    const key = Buffer.from(prefix);
    const answer = await range(
      client,
      { key, rangeEnd: prefixEnd(key), limit: 1n },
      { signal, ...VALUE_LIMIT },
    ).catch(orNull);
    if (start.test(String.fromCharCode(...(answer?.kvs[0]?.value.subarray(0, 32) ?? []))))
      return 'kubernetes';
    revision = answer?.header?.revision ?? revision;
  }
  if (!(await isEmpty(client, revision, signal))) return 'other';
  const { version } = await client.call(Maintenance.method.status, {}, { signal });
  if (!/^3\.[0-5]\./.test(version)) return 'other';
  return (await hasV2Keys(client, client.limitMs(V2_ANSWER_MS), signal)) ? 'v2' : 'other';
}

/** A count makes etcd walk all keys, so a store with more writes than this is taken to have some. */
const FEW_WRITES = 100n;

async function isEmpty(client: EtcdClient, revision: bigint, signal: AbortSignal): Promise<boolean> {
  if (revision === 0n || revision > FEW_WRITES) return false;
  const all = { key: ALL_KEYS, rangeEnd: ALL_KEYS, countOnly: true };
  return (await range(client, all, { signal }).catch(orNull))?.count === 0n;
}

function orNull(error: unknown): null {
  if (isRefusal(error) || isOverLimit(error)) return null;
  throw error;
}
