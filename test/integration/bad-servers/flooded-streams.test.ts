import type { ClientDuplexStream } from '@grpc/grpc-js';
import { Duplex } from 'node:stream';
import { expect, it } from 'vitest';
import { longestTurn } from '../../support/blocks';
import { type WatchRequest, WatchRequestSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdStream } from '../../../src-main/etcd/links/stream';

const MESSAGES = 1_000_000;

/** A call whose server sends so many messages without a pause between them. */
function flood(): Duplex {
  let sent = 0;
  return new Duplex({
    objectMode: true,
    read() {
      this.push(sent++ < MESSAGES ? sent : null);
    },
  });
}

it('messages without a pause between them are all taken, and do not hold the event loop', async () => {
  let taken = 0;
  const count = () => {
    taken++;
  };
  const turn = await longestTurn(
    () =>
      new Promise<void>((resolve) => {
        const call = flood() as unknown as ClientDuplexStream<WatchRequest, unknown>;
        new EtcdStream(WatchRequestSchema, call, new Set(), { message: count, ended: () => resolve() });
      }),
  );
  expect(taken).toBe(MESSAGES);
  expect(turn).toBeLessThan(0.2);
});

it('a stream whose listener is busy reads only one message ahead', async () => {
  const call = flood();
  const busy = { message: () => new Promise<void>(() => undefined), ended: () => undefined };
  new EtcdStream(
    WatchRequestSchema,
    call as unknown as ClientDuplexStream<WatchRequest, unknown>,
    new Set(),
    busy,
  );
  await expect.poll(() => call.isPaused() && call.readableLength > 0).toBe(true);
  expect(call.readableLength).toBe(1);
});
