// Reads the settings under a prefix, and follows their changes.
// Given a setting and a value, it changes the setting unless somebody else was faster.
//
//   npm install etcd3 && node main.mjs [setting value]
import { Etcd3 } from 'etcd3';

const ENDPOINTS = 'http://127.0.0.1:2379';
const NAME = '/config/app';

const client = new Etcd3({ hosts: ENDPOINTS.split(',') });

const list = await client.getAll().prefix(`${NAME}/`).exec();
for (const { key, value } of list.kvs) console.log(`${key} ${value}`);

const [setting, value] = process.argv.slice(2);
if (value !== undefined) {
  const key = `${NAME}/${setting}`;
  // The mod revision is that of the last change, or 0 for a key that does not exist.
  const seen = list.kvs.find((kv) => String(kv.key) === key)?.mod_revision ?? 0;
  const change = await client.if(key, 'Mod', '==', seen).then(client.put(key).value(value)).commit();
  if (!change.succeeded) throw new Error('somebody else changed the setting first');
}

// The watch starts right after the revision of the list, so it misses no change.
// An 'error' event ends this program; a service would list and watch again.
client
  .watch()
  .prefix(`${NAME}/`)
  .startRevision(String(BigInt(list.header.revision) + 1n))
  .watcher()
  .on('put', ({ key, value }) => console.log(`PUT ${key} ${value}`))
  .on('delete', ({ key }) => console.log(`DELETE ${key}`));
