import { create, toBinary } from '@bufbuild/protobuf';
import { Client, credentials } from '@grpc/grpc-js';
import { putOperation } from '../../../src-main/etcd/calls/kv';
import { TxnRequestSchema } from '../../../src-main/etcd/gen/kv_pb';
import { benchKey } from '../keys';
import { pause } from '../load';

/** Events in each transaction. Their keys have consecutive numbers, from a multiple of this. */
export const TXN_EVENTS = 100;
const KEYS = 10_000;
const IN_FLIGHT = 8;
const DEADLINE_MS = 5000;
const value = Buffer.alloc(100, 'value ');
const same = (bytes: Buffer) => bytes;

/**
 * Writes `rate` events a second for `ms`; Infinity writes as many as etcd takes. The transactions are encoded once, which
 * leaves the CPU to etcd and its watchers. One that fails is sent again to the next member, so it may happen twice.
 */
export async function writeStream(endpoints: readonly string[], rate: number, ms: number): Promise<void> {
  const requests = Array.from({ length: KEYS / TXN_EVENTS }, (_, at) => transaction(at * TXN_EVENTS));
  const clients = endpoints.map((url) => new Client(new URL(url).host, credentials.createInsecure()));
  const start = performance.now();
  const goesOn = () => performance.now() < start + ms;
  let next = 0;
  async function write(member: number): Promise<void> {
    while (goesOn()) {
      const turn = next++;
      await pause(start + (turn * TXN_EVENTS * 1000) / rate - performance.now());
      while (goesOn() && !(await send(inTurn(clients, member), inTurn(requests, turn)))) {
        member++;
        await pause(50);
      }
    }
  }
  await Promise.all(Array.from({ length: IN_FLIGHT }, (_, at) => write(at)));
  for (const client of clients) client.close();
}

/** Throws unless this is the event number `at` of a stream that was written into a new cluster. */
export function expectEvent(at: number, revision: string, key: string): void {
  const isDue =
    Number(revision) === 2 + Math.floor(at / TXN_EVENTS) &&
    Number(key.slice(-10)) % TXN_EVENTS === at % TXN_EVENTS;
  if (!isDue) throw new Error(`Event ${at} is out of place: ${key} at revision ${revision}.`);
}

function transaction(first: number): Buffer {
  const success = Array.from({ length: TXN_EVENTS }, (_, at) =>
    putOperation({ key: benchKey(first + at), value }),
  );
  return Buffer.from(toBinary(TxnRequestSchema, create(TxnRequestSchema, { success })));
}

function send(client: Client, request: Buffer): Promise<boolean> {
  return new Promise((resolve) => {
    const options = { deadline: Date.now() + DEADLINE_MS };
    client.makeUnaryRequest('/etcdserverpb.KV/Txn', same, same, request, options, (error) => resolve(!error));
  });
}

function inTurn<T>(items: readonly T[], turn: number): T {
  const item = items[turn % items.length];
  if (item === undefined) throw new Error('The list is empty.');
  return item;
}
