import { expect } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { LoggedWatch } from '../../../src-main/watch/logged-watch';
import { sessionSource } from '../../../src-main/watch/session-feed';
import { kept } from '../for-test';
import { type ClusterOptions, startCluster } from './etcd';

// What the tests of other clusters and other histories share.

export const bytes = (text: string) => new TextEncoder().encode(text);

export const clientOf = (endpoints: readonly string[]) => kept(new EtcdClient({ endpoints, log: silentLog }));
export const keysOf = (client: EtcdClient) => kept(new Keyspace(etcdSource(client, silentLog), silentLog));
export const textsOf = ({ keys: { index } }: Keyspace) =>
  Array.from({ length: index.size }, (_, at) => Buffer.from(index.at(at)).toString());

export async function start(options: ClusterOptions) {
  const cluster = kept(await startCluster(options));
  const [node] = cluster.nodes;
  if (!node) throw new Error('A cluster without a node');
  return { cluster, node };
}

export async function logOf(client: EtcdClient, from: bigint) {
  const { open } = sessionSource(client, silentLog);
  const range = { kind: 'all' } as const;
  const watch = kept(new LoggedWatch({ id: 'w', range, from, open, changed: () => undefined }));
  expect(await watch.taken).toBeNull();
  const rows = () =>
    Array.from({ length: watch.log.end - watch.log.first }, (_, at) => watch.log.entry(watch.log.first + at));
  const markers = () => rows().flatMap((entry) => entry?.marker ?? []);
  const keys = () =>
    rows().flatMap((entry) =>
      entry && !entry.marker ? [Buffer.from(entry.chunk.key(entry.index)).toString()] : [],
    );
  return { watch, markers, keys };
}
