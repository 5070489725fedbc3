import type { ClientDuplexStream } from '@grpc/grpc-js';
import { Duplex } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { type WatchRequest, WatchRequestSchema } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdStream } from '../../../src-main/etcd/client/stream';

const MESSAGES = 100;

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

it('messages without a pause between them are all taken, over many turns of the event loop', async () => {
  let taken = 0;
  const takenAtTurns = new Set<number>();
  // Each message takes one millisecond on this clock.
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => taken);
  onTestFinished(() => clock.mockRestore());
  const message = () => {
    taken++;
    setImmediate(() => takenAtTurns.add(taken));
  };
  await new Promise<void>((resolve) => {
    const call = flood() as unknown as ClientDuplexStream<WatchRequest, unknown>;
    new EtcdStream(WatchRequestSchema, call, new Set(), { message, ended: () => resolve() });
  });
  expect(taken).toBe(MESSAGES);
  expect(takenAtTurns.size).toBeGreaterThan(5);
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
