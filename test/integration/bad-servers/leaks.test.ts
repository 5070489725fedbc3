import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Watch } from '../../../src-main/etcd/gen/watch_pb';
import { EtcdChannel } from '../../../src-main/etcd/links/channel';
import { direct } from '../../../src-main/etcd/route';
import { LyingServer } from '../../support/etcd/lying-server';
import { untilFreed } from '../../support/garbage';

it('a stream that was disposed of is freed while its channel lives on', async () => {
  const server = await LyingServer.start([[Watch.method.watch, () => undefined]]);
  onTestFinished(() => server.stop());
  const channel = new EtcdChannel(server.endpoint);
  onTestFinished(() => channel.dispose());
  const stream = new WeakRef(await channel.stream(Watch.method.watch, { message: vi.fn(), ended: vi.fn() }));
  await stream.deref()?.dispose();
  await untilFreed(stream);
});

it('nothing keeps the options of a closed channel whose dial has failed', async () => {
  async function dial() {
    const route = { ...direct };
    const channel = new EtcdChannel('http://127.0.0.1:1', { route });
    await channel.unary(KV.method.range, {}).catch(() => undefined);
    channel.dispose();
    return new WeakRef(route);
  }
  await untilFreed(await dial());
});

function frame(type: number, flags: number, stream: number, payload: readonly number[]): Buffer {
  return Buffer.of(0, 0, payload.length, type, flags, 0, 0, 0, stream, ...payload);
}

it('a connection that was sent away closes, although its refused call could never be sent', async () => {
  const noWindow = frame(4, 0, 0, [0, 4, 0, 0, 0, 0]);
  const notFound = frame(1, 5, 1, [0x8d]);
  const goAway = frame(7, 0, 0, [0, 0, 0, 1, 0, 0, 0, 0]);
  const firstCall = frame(1, 4, 1, []).subarray(3);
  const closed = vi.fn();
  const server = createServer((socket) => {
    socket
      .on('error', () => undefined)
      .on('close', closed)
      .write(noWindow);
    socket.on('data', (data: Buffer) => {
      if (data.includes(firstCall)) socket.write(Buffer.concat([notFound, goAway]));
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const channel = new EtcdChannel(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => channel.dispose());
  await expect(channel.unary(KV.method.range, {})).rejects.toThrow();
  await expect.poll(() => closed.mock.calls.length).toBe(1);
});
