import { createHash } from 'node:crypto';
import { encode } from 'cbor2';
import { type Entry, json, LEASES, message, WRITTEN_AT } from './entries';

/* Field numbers are those of k8s.io/api/core/v1/generated.proto. The API server writes empty fields, too. */

const noise = (seed: string) => createHash('sha512').update(seed).digest();
const uidOf = (name: string) =>
  noise(name)
    .toString('hex', 0, 15)
    .replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-a$4-');
const map = (pairs: Readonly<Record<string, string>>) =>
  Object.entries(pairs).map(([key, value]) => message({ 1: key, 2: value }));

/** An object of the core group in its envelope, at the key that the API server gives it. */
function stored(kind: string, namespace: string, name: string, fields: Parameters<typeof message>[0]) {
  const created = message({ 1: WRITTEN_AT, 2: 0 });
  const metadata = message({ 1: name, 2: '', 3: namespace, 4: '', 5: uidOf(name), 6: '', 7: 0, 8: created });
  const object = message({ 1: metadata, ...fields });
  const envelope = message({ 1: message({ 1: 'v1', 2: kind }), 2: object, 3: '', 4: '' });
  const key = ['/registry', `${kind.toLowerCase()}s`, namespace, name].filter(Boolean).join('/');
  return [key, Buffer.concat([Buffer.from('k8s\0'), envelope])] as const;
}

function pod(namespace: string, name: string, image: string, ip: string): Entry {
  const port = message({ 1: 'http', 2: 0, 3: 8080, 4: 'TCP', 5: '' });
  const container = message({ 1: 'main', 2: image, 5: '', 6: port, 8: '', 14: 'IfNotPresent', 16: 0, 18: 0 });
  return stored('Pod', namespace, name, {
    2: message({ 2: container, 3: 'Always', 4: 30, 6: 'ClusterFirst', 8: 'default', 10: 'worker-1', 11: 0 }),
    3: message({ 1: 'Running', 3: '', 4: '', 5: '10.0.0.11', 6: ip, 9: 'BestEffort' }),
  });
}

function widget(name: string) {
  const metadata = { name, namespace: 'default', uid: uidOf(name) };
  return { apiVersion: 'example.com/v1', kind: 'Widget', metadata, spec: { replicas: 3 } };
}

/** Kubernetes starts CBOR with the tag "self-described", sorts the names, and writes texts as byte strings. */
function cbor(object: object): Uint8Array {
  const withBytes = (part: unknown): unknown => {
    if (typeof part === 'string') return new TextEncoder().encode(part);
    if (typeof part !== 'object' || part === null) return part;
    return new Map(Object.entries(part).map(([name, value]) => [withBytes(name), withBytes(value)]));
  };
  return Buffer.concat([Uint8Array.of(0xd9, 0xd9, 0xf7), encode(withBytes(object), { cde: true })]);
}

const encrypted = (by: string) => Buffer.concat([Buffer.from(`k8s:enc:${by}:`), noise(by)]);
const active = { 2: message({ 1: 'kubernetes' }), 3: message({ 1: 'Active' }) };
const started = { 2: message({ 1: 'Pod', 2: 'default', 3: 'web-0' }), 3: 'Started', 8: 1, 9: 'Normal' };

/** The store of a small Kubernetes cluster: protobuf, JSON, CBOR and ciphertext side by side. */
export const kubernetes: readonly Entry[] = [
  ['compact_rev_key', '1'],
  stored('Namespace', '', 'default', active),
  stored('Namespace', '', 'kube-system', active),
  pod('default', 'web-0', 'nginx:1.27', '10.244.1.7'),
  pod('kube-system', 'coredns-5d78c9869d-7xk2p', 'coredns:1.11.3', '10.244.0.2'),
  pod('kube-system', 'kube-proxy-9fz4q', 'kube-proxy:1.31.0', '10.0.0.11'),
  stored('ConfigMap', 'default', 'web-config', { 2: map({ greeting: 'Hello', 'log-level': 'info' }) }),
  stored('Secret', 'default', 'db-login', { 2: map({ password: 'hunter2', username: 'shop' }), 3: 'Opaque' }),
  [...stored('Event', 'default', 'web-0.186cc6acd4b00000', started), LEASES.events],
  ['/registry/secrets/default/api-token', encrypted('aescbc:v1:key1')],
  ['/registry/secrets/kube-system/bootstrap', encrypted('kms:v2:vault')],
  ['/registry/example.com/widgets/default/in-json', `${json(widget('in-json'))}\n`],
  ['/registry/example.com/widgets/default/in-cbor', cbor(widget('in-cbor'))],
];
