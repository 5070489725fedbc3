// Registers one instance of a service, and follows all its instances.
// The key is attached to a lease: kill this program, and etcd deletes the key when the lease ends.
//
//   npm install etcd3 && node main.mjs [address]
import { Etcd3 } from 'etcd3';

const ENDPOINTS = 'http://127.0.0.1:2379';
const NAME = '/services/api';
const TTL = 10; // seconds

const client = new Etcd3({ hosts: ENDPOINTS.split(',') });

// The client keeps the lease alive.
const lease = client.lease(TTL);
lease.on('lost', (cause) => {
  throw new Error('the lease is lost', { cause });
});

// This is the format that etcd's gRPC resolver reads.
const address = process.argv[2] ?? '127.0.0.1:8080';
await lease.put(`${NAME}/${address}`).value(JSON.stringify({ Op: 0, Addr: address, Metadata: null }));

const list = await client.getAll().prefix(`${NAME}/`).exec();
for (const { key, value } of list.kvs) console.log(`${key} ${value}`);

// The watch starts right after the revision of the list, so it misses no change.
// An 'error' event ends this program; a service would list and watch again.
client
  .watch()
  .prefix(`${NAME}/`)
  .startRevision(String(BigInt(list.header.revision) + 1n))
  .watcher()
  .on('put', ({ key, value }) => console.log(`PUT ${key} ${value}`))
  .on('delete', ({ key }) => console.log(`DELETE ${key}`));
