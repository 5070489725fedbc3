import { once } from 'node:events';
import { createServer, type Settings } from 'node:http2';
import * as v from 'valibot';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { WIDEST_WINDOW } from '../../../src-main/etcd/client/http2/sessions';

afterEach(() => vi.restoreAllMocks());

/** The window that a server is granted after it has sent 8 MB, when the clock moves so far with each frame. */
async function windowAfterAnswer(stepMs: number): Promise<number | undefined> {
  let now = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => (now += stepMs));
  let window: number | undefined;
  const server = createServer().listen(0, '127.0.0.1');
  server.on('session', (session) =>
    session.on('remoteSettings', (set: Settings) => (window = set.initialWindowSize)),
  );
  server.on('stream', (stream) => {
    const message = Buffer.alloc(5 + 8e6);
    message.writeUInt32BE(8e6, 1);
    stream
      .on('error', () => undefined)
      .respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
    stream.end(message);
  });
  await once(server, 'listening');
  const endpoint = `http://127.0.0.1:${v.parse(v.object({ port: v.number() }), server.address()).port}`;
  const client = new EtcdClient({ endpoints: [endpoint], log: silentLog });
  onTestFinished(() => {
    client.dispose();
    server.close();
  });
  // Zeros are no answer, which shows once they have all arrived.
  await expect(client.callAt(endpoint, KV.method.range, {}, { deadlineMs: 50_000 })).rejects.toMatchObject({
    code: 'ANSWER_UNREADABLE',
  });
  return window;
}

it('a fast link gets a wide window', async () => {
  expect(await windowAfterAnswer(0)).toBe(WIDEST_WINDOW);
});

it('a slow link keeps its window, so that pings do not wait behind megabytes', async () => {
  expect(await windowAfterAnswer(500)).toBe(65_535);
});
