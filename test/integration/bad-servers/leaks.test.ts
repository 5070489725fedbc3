import { it, onTestFinished, vi } from 'vitest';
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
