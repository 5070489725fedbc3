import { deleteOperation, putOperation, txn } from '../../../src-main/etcd/calls/kv';
import type { EtcdClient } from '../../../src-main/etcd/links/client';
import { benchKey } from '../keys';
import { pause } from '../load';
import { KEYS } from './filled';
import { text, WITHIN_MS } from './opened';

/** A folder whose children are the numbers from 0 on, so that the tree has to put them in order. */
export const WIDE = text('/jobs/');
export const WIDE_KEYS = 500_000;

/** Operations of a transaction. */
const BATCH = 500;
/** Transactions that are under way at once, at most. */
const WRITERS = 4;
/** A prime, so that each step leads to another key, far from the one before. */
const STRIDE = 104_729;

/** Writes the children of `WIDE`. */
export async function fillWide(client: EtcdClient): Promise<void> {
  for (let from = 0; from < WIDE_KEYS; from += BATCH) {
    const success = Array.from({ length: BATCH }, (_, at) =>
      putOperation({ key: text(`/jobs/${from + at}`) }),
    );
    await txn(client, { success }, { deadlineMs: WITHIN_MS });
  }
}

/**
 * Creates keys all over the keyspace for half of the time and then deletes them, at `rate` changes a second. That is the
 * most work for a tree, to which a new value means nothing. Returns the last revision, and how long etcd took.
 */
export async function churn(client: EtcdClient, rate: number, seconds: number) {
  const [changes, start] = [rate * seconds, performance.now()];
  let [next, revision] = [0, 0n];
  const change = (n: number) => {
    const key = Buffer.concat([benchKey(((n % (changes / 2)) * STRIDE) % KEYS), text('+')]);
    return n < changes / 2 ? putOperation({ key }) : deleteOperation({ key });
  };
  const write = async () => {
    while (next < changes) {
      const from = next;
      next += BATCH;
      await pause(start + (next / rate) * 1000 - performance.now());
      const success = Array.from({ length: BATCH }, (_, at) => change(from + at));
      const { header } = await txn(client, { success }, { deadlineMs: WITHIN_MS });
      if (header && header.revision > revision) revision = header.revision;
    }
  };
  await Promise.all(Array.from({ length: WRITERS }, write));
  return { changes, revision, ms: performance.now() - start };
}
