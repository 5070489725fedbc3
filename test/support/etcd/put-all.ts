import { silentLog } from '../../../src-main/base/log';
import { put, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';

/** Calls under way at a time, and how long each may take on a busy machine, in milliseconds. */
const AT_ONCE = 100;
const LIMIT = { deadlineMs: 60_000 };

/** Puts keys over gRPC, many at once; a `Uint8Array` may have any bytes. */
export async function putAll(
  endpoint: string,
  pairs: Iterable<readonly [key: string | Uint8Array, value: string | Uint8Array]>,
): Promise<void> {
  const client = new EtcdClient({ endpoints: [endpoint], log: silentLog });
  try {
    const all = [...pairs].map(([key, value]) => ({ key: bytes(key), value: bytes(value) }));
    for (let from = 0; from < all.length; from += AT_ONCE)
      await Promise.all(all.slice(from, from + AT_ONCE).map((pair) => put(client, pair, LIMIT)));
  } finally {
    client.dispose();
  }
}

/** Puts the keys `PREFIX0`, `PREFIX1` and so on without values, in transactions of 100. `count` is a multiple of 1,000. */
export async function putNumbered(endpoint: string, prefix: string, count: number): Promise<void> {
  const client = new EtcdClient({ endpoints: [endpoint], log: silentLog });
  const batch = (from: number) =>
    Array.from({ length: 100 }, (_, at) => putOperation({ key: bytes(`${prefix}${from + at}`) }));
  try {
    for (let from = 0; from < count; from += 1000)
      await Promise.all(
        Array.from({ length: 10 }, (_, at) => txn(client, { success: batch(from + at * 100) }, LIMIT)),
      );
  } finally {
    client.dispose();
  }
}

function bytes(text: string | Uint8Array): Uint8Array {
  return typeof text === 'string' ? Buffer.from(text) : text;
}
