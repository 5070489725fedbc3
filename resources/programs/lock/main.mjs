// Takes a lock, and holds it until you press Enter. Start it twice to see the queue.
// Each worker writes a key with a lease, and the oldest key holds the lock.
//
//   npm install etcd3 && node main.mjs
import { once } from 'node:events';
import { Etcd3 } from 'etcd3';

const ENDPOINTS = 'http://127.0.0.1:2379';
const NAME = '/locks/report';
const TTL = 10; // seconds

const client = new Etcd3({ hosts: ENDPOINTS.split(',') });

// The client keeps the lease alive.
const lease = client.lease(TTL);
lease.on('lost', (cause) => {
  throw new Error('the lease is lost', { cause });
});

// The fencing token is the revision that creates our key.
const key = `${NAME}/${BigInt(await lease.grant()).toString(16)}`;
const token = (await lease.put(key).value('')).header.revision;

// Waits until our key is the oldest. client.lock() names its keys differently from etcdctl and Go.
for (;;) {
  const { kvs, header } = await client.getAll().prefix(`${NAME}/`).sort('Create', 'Ascend').exec();
  const place = kvs.findIndex((kv) => String(kv.key) === key);
  if (place < 0) throw new Error('the lease is lost');
  if (place === 0) break;
  // Each waiter watches only the key ahead of it, so a handover wakes just one.
  const ahead = kvs[place - 1].key;
  const from = String(BigInt(header.revision) + 1n);
  const watcher = client.watch().key(ahead).startRevision(from).watcher();
  await once(watcher, 'delete');
  await watcher.cancel();
}

console.log(`holding with token ${token}`);
await once(process.stdin, 'data');

// A holder that pauses can lose the lock unawares, so etcd checks the token with the write.
const result = client.put(`${NAME}-result`).value(token);
const write = await client.if(key, 'Create', '==', token).then(result).commit();
if (!write.succeeded) throw new Error('the lock is lost');

await lease.revoke(); // Deletes our key, so the next in line takes over.
process.exit();
