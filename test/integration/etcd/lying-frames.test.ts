import { Metadata } from '@grpc/grpc-js';
import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';
import { afterEach, expect, it, vi } from 'vitest';
import { status } from '../../../src-main/etcd/calls/maintenance';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { type Lie, LyingServer } from '../../support/etcd/lying-server';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  vi.restoreAllMocks();
  for (const end of ends.splice(0).reverse()) await end();
});

/** Asks for the status of a server that does `first`, and then gives an empty answer. */
async function askStatus(first: Lie): Promise<void> {
  const lie: Lie = (reply, request) => {
    first(reply, request);
    reply.send(new Uint8Array());
    reply.end();
  };
  const server = await LyingServer.start([[Maintenance.method.status, lie]]);
  ends.push(() => server.stop());
  const channel = new EtcdChannel(server.endpoint, { deadlineMs: 60_000 });
  ends.push(() => channel.dispose());
  await status(channel);
}

it('a header with thousands of binary values is not decoded', async () => {
  const add = vi.spyOn(Metadata.prototype, 'add');
  await askStatus((reply) => reply.add({ 'x-bin': ','.repeat(4000) }));
  expect(add.mock.calls.filter(([name]) => name === 'x-bin').length).toBe(0);
});

it.each(['x-note', 'grpc-message'])('a header %s with control characters is not printed', async (name) => {
  const print = vi.spyOn(console, 'error').mockReturnValue();
  await askStatus((reply) => reply.add({ [name]: '\u009b2J' }));
  expect(print).not.toHaveBeenCalled();
});

it('a small piece of an answer does not keep what arrived with it in memory', async () => {
  const write = vi.spyOn(StreamDecoder.prototype, 'write');
  await askStatus(() => undefined);
  expect(write).toHaveBeenCalled();
  for (const [piece] of write.mock.calls)
    expect(piece.buffer.byteLength).toBeLessThanOrEqual(2 * piece.length);
});
