import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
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

async function channelTo(serve: (socket: Socket) => void): Promise<EtcdChannel> {
  const server = createServer(serve).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const channel = new EtcdChannel(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => channel.dispose());
  return channel;
}

function frame(type: number, flags: number, stream: number, payload: readonly number[]): Buffer {
  return Buffer.of(0, 0, payload.length, type, flags, 0, 0, 0, stream, ...payload);
}

it('a connection that was sent away closes, although its refused call could never be sent', async () => {
  const noWindow = frame(4, 0, 0, [0, 4, 0, 0, 0, 0]);
  const notFound = frame(1, 5, 1, [0x8d]);
  const goAway = frame(7, 0, 0, [0, 0, 0, 1, 0, 0, 0, 0]);
  const firstCall = frame(1, 4, 1, []).subarray(3);
  const closed = vi.fn();
  const channel = await channelTo((socket) => {
    socket
      .on('error', () => undefined)
      .on('close', closed)
      .write(noWindow);
    socket.on('data', (data: Buffer) => {
      if (data.includes(firstCall)) socket.write(Buffer.concat([notFound, goAway]));
    });
  });
  await expect(channel.unary(KV.method.range, {})).rejects.toThrow();
  await expect.poll(() => closed.mock.calls.length).toBe(1);
});

it('a closed channel frees its socket, although the server has stopped reading', async () => {
  const dialled: Socket[] = [];
  const note = (message: unknown) => dialled.push((message as { socket: Socket }).socket);
  subscribe('net.client.socket', note);
  onTestFinished(() => void unsubscribe('net.client.socket', note));
  const gibibyte = [64, 0, 0, 0];
  const channel = await channelTo((socket) => {
    socket.on('error', () => undefined);
    socket.write(Buffer.concat([frame(4, 0, 0, [0, 4, ...gibibyte]), frame(8, 0, 0, gibibyte)]));
  });
  const putting = channel.unary(KV.method.put, { value: new Uint8Array(8_000_000) }, { deadlineMs: 2000 });
  await expect(putting).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  channel.dispose();
  await expect.poll(() => dialled[0]?.destroyed).toBe(true);
});
