import type { FoundSite } from '@shared/contract/patterns';
import type { Pattern } from '@shared/contract/playground';
import * as v from 'valibot';
import type { KeyValue } from '../../etcd/gen/mvcc_pb';
import { kubernetesLease } from './kubernetes-lease';
import { jsonIn, registrations } from './meaning';

/** How some software names its keys. */
export interface Convention {
  readonly name: FoundSite['convention'];
  /** Matches a key that may follow it; the first group is the site's prefix. */
  readonly shape: RegExp;
  /** Its values may be large and do not matter, so they are not read. etcd 3.7 then leaves out the lease, too. */
  readonly keysOnly?: boolean;
  /** The pattern that such a key belongs to, by its lease and value; false when it only looks like it. */
  readonly patternOf: (kv: Pick<KeyValue, 'lease' | 'value'>, key: string) => Pattern | false;
}

const registers =
  (schema: v.GenericSchema): Convention['patternOf'] =>
  ({ value }) =>
    v.is(schema, jsonIn(value)) && 'discovery';

/** A key counts for the first one whose shape it has. */
export const conventions: readonly Convention[] = [
  {
    name: 'kubernetes',
    shape: /^(\/[^/]+\/leases\/kube-node-lease\/)/,
    patternOf: ({ value }) => kubernetesLease(value) !== null && 'discovery',
  },
  {
    name: 'kubernetes',
    shape: /^(\/(?:registry|kubernetes\.io)\/leases\/[^/]+\/[^/]+)$/,
    patternOf: ({ value }) => kubernetesLease(value) !== null && 'election',
  },
  {
    name: 'patroni',
    shape: /^(\/service\/.+\/leader)$/,
    patternOf: ({ lease }) => lease !== 0n && 'election',
  },
  {
    name: 'patroni',
    shape: /^(\/service\/.+\/members\/)[^/]+$/,
    patternOf: registers(registrations.patroni),
  },
  { name: 'kratos', shape: /^(\/microservices\/)/, patternOf: registers(registrations.kratos) },
  {
    // Go's concurrency package, and so `etcdctl lock` and `elect`, v3lock and v3election.
    name: 'concurrency',
    shape: /^(.*\/)-?[\da-f]{12,16}$/,
    patternOf: ({ lease, value }, key) =>
      key.endsWith(`/${lease.toString(16)}`) && (value.length === 0 ? 'lock' : 'election'),
  },
  {
    name: 'go-zero',
    shape: /^(.*\/)\d{17,19}$/,
    patternOf: ({ lease }, key) => key.endsWith(`/${lease}`) && 'discovery',
  },
  { name: 'grpc', shape: /^(.*\/)[^/]+:\d{2,5}$/, patternOf: registers(registrations.grpc) },
  {
    name: 'name',
    shape: /^(\/?(?:[^/]+\/){0,2}?(?:conf|configs?|configuration|settings)\/)./,
    keysOnly: true,
    patternOf: ({ lease }) => lease === 0n && 'config',
  },
];
