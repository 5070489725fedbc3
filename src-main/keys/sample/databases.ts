import { bigEndian, type Entry, json, LEASES, message, WRITTEN_AT } from './entries';

/** Written by hand, because JSON.stringify cannot write a number above 2^53. */
function member(no: number, state: string, role: string, location: bigint): Entry {
  const urls = `"conn_url":"postgres://app:hunter2@10.0.2.${no}:5432/postgres","api_url":"http://10.0.2.${no}:8008/patroni"`;
  const value = `{${urls},"state":"${state}","role":"${role}","xlog_location":${location},"timeline":3}`;
  return [`/service/shop/members/pg-${no}`, value, LEASES.patroni];
}

const patroni: readonly Entry[] = [
  ['/service/shop/config', json({ ttl: 30, loop_wait: 10, postgresql: { use_pg_rewind: true } })],
  ['/service/shop/history', json([[2, 83886240, 'no recovery target specified']])],
  ['/service/shop/initialize', '7252327498286490579'],
  ['/service/shop/leader', 'pg-1', LEASES.patroni],
  member(1, 'running', 'primary', 9007199254740993n),
  member(2, 'streaming', 'replica', 9007199254740992n),
  member(3, 'stopped', 'replica', 983886240n),
  ['/service/shop/status', '{"optime":9007199254740993,"slots":{"pg_2":9007199254740992}}'],
];

const columns = Array.from({ length: 8000 }, (_, at) =>
  message({ 1: 100 + at, 2: `field_${at}`, 4: 'A column of the product catalogue', 5: 21 }),
);
/** 400 kB of protobuf beside text. The three bytes of "⛼" mark what is deleted. */
const milvus: readonly Entry[] = [
  ['by-dev/meta/root-coord/collection/4401', message({ 1: 4401, 2: message({ 1: 'products', 4: columns }) })],
  ['by-dev/meta/root-coord/collection/4402', '⛼'],
  ['by-dev/meta/session/rootcoord', json({ ServerID: 1, Address: '10.0.3.1:53100' }), LEASES.sessions],
];

const pd = '/pd/7301234567890123456';
const tidb: readonly Entry[] = [
  [`${pd}/alloc_id`, bigEndian(4000n)],
  [`${pd}/config`, json({ replication: { 'max-replicas': 3 } })],
  [`${pd}/leader`, message({ 1: 'pd-0', 2: 3474484975246189105n, 3: 'http://pd-0:2380' }), LEASES.sessions],
  [`${pd}/raft/s/00000000000000000001`, message({ 1: 1, 2: 'tikv-0:20160', 5: '8.1.0' })],
  [`${pd}/raft/s/00000000000000000010`, message({ 1: 10, 2: 'tikv-1:20160', 5: '8.1.0' })],
  [`${pd}/timestamp`, bigEndian(BigInt(WRITTEN_AT) * 10n ** 9n + 123_456_789n)],
  ['/tidb/server/info/8a1f6c52-0d3e-4b7a-a9c4-52e1f0b6d7c8', json({ ip: '10.0.4.1' }), LEASES.sessions],
];

const alias = (uid: number) => message({ 1: 'zone1', 2: uid });
/** The last segment is the type of the value. */
const vitess: readonly Entry[] = [
  ['/vitess/global/keyspaces/commerce/Keyspace', message({ 8: 'semi_sync', 10: '_vt' })],
  ['/vitess/global/keyspaces/commerce/shards/-80/Shard', message({ 1: alias(100), 7: 1 })],
  ['/vitess/global/keyspaces/commerce/shards/80-/Shard', message({ 1: alias(200), 7: 1 })],
  ['/vitess/zone1/tablets/zone1-0000000100/Tablet', message({ 1: alias(100), 2: 'db-0', 5: 'commerce' })],
];

const m3: readonly Entry[] = [
  ['_kv/prod/m3db.node.namespaces', message({ 1: message({ 1: 'metrics', 2: message({ 1: 1, 2: 1 }) }) })],
  ['_sd.placement/prod/m3db', message({ 1: message({ 1: 'm3db-0' }), 2: 3, 3: 256, 4: 1 })],
];

const pulsar: readonly Entry[] = [
  ['/loadbalance/brokers/broker-0:8080', json({ webServiceUrl: 'http://broker-0:8080' }), LEASES.sessions],
  ['/managed-ledgers', ''],
  ['/managed-ledgers/public/default/persistent/orders', message({ 1: message({ 1: 12, 2: 50_000 }) })],
];

/** Keys in the manner of databases and brokers that keep their metadata in etcd. */
export const databases: readonly Entry[] = [patroni, milvus, tidb, vitess, m3, pulsar].flat();
