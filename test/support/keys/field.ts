import { silentLog } from '../../../src-main/base/log';
import { putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { grantLease } from '../../../src-main/etcd/calls/lease';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { LEASES } from '../../../src-main/keys/sample/entries';
import { fieldKeys } from '../../../src-main/keys/sample/field';

/** Puts the keyspaces of `src-main/keys/sample/` into a cluster that does not have them. Their leases last an hour. */
export async function putField(endpoints: string | readonly string[]): Promise<void> {
  const client = new EtcdClient({ endpoints: [endpoints].flat(), log: silentLog });
  try {
    for (const id of Object.values(LEASES)) await grantLease(client, { id: BigInt(`0x${id}`), ttl: 3600 });
    const success = fieldKeys.map((kv) => putOperation({ ...kv, lease: BigInt(`0x${kv.lease ?? 0}`) }));
    await txn(client, { success });
  } finally {
    client.dispose();
  }
}

/** The value that `putField` gives a key. */
export function fieldValue(key: string): Buffer {
  const found = fieldKeys.find((each) => Buffer.from(key).equals(each.key));
  if (!found) throw new Error(`The samples have no key ${key}.`);
  return Buffer.from(found.value);
}
