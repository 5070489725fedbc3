import { expect, it, onTestFinished } from 'vitest';
import { KV, RangeResponseSchema } from '../../../src-main/etcd/gen/kv_pb';
import { encoded, LyingServer } from '../../support/etcd/lying-server';
import { connection, serveKeys } from '../../support/keys/served-keys';

const key = Buffer.from('large');
const answerOf = (bytes: number) =>
  encoded(RangeResponseSchema, {
    header: { memberId: 1n, clusterId: 1n, revision: 5n },
    kvs: [{ key, value: Buffer.alloc(bytes, 'a b'), createRevision: 2n, modRevision: 2n, version: 1n }],
    count: 1n,
  });

/** A server whose value takes so long to arrive. `underWay` counts the values that travel at the same time. */
async function sending(ms: number, bytes = 40_000) {
  const answer = answerOf(bytes);
  const underWay = { now: 0, max: 0 };
  const server = await LyingServer.start([
    [
      KV.method.range,
      (reply) => {
        underWay.max = Math.max(underWay.max, ++underWay.now);
        setTimeout(() => {
          underWay.now--;
          reply.send(answer);
          reply.end();
        }, ms);
      },
    ],
  ]);
  const served = serveKeys([server.endpoint]);
  onTestFinished(() => served.dispose().then(() => server.stop()));
  const valuePreviews = (length: number, withinMs?: number) =>
    served.keys.contents.valuePreviews({
      connection,
      keys: Array.from({ length }, () => ({ key, known: null })),
      fields: [],
      withinMs,
    });
  return { keys: served.keys, valuePreviews, underWay };
}

it('previews read large values one at a time', async () => {
  const { valuePreviews, underWay } = await sending(10);
  for (let read = 0; read < 8;) read += (await valuePreviews(8 - read)).length;
  expect(underWay.max).toBe(1);
});

it('a value that takes longer than other calls may is opened and previewed', async () => {
  const { keys, valuePreviews } = await sending(7000);
  const read = await Promise.all([keys.get({ connection, key, revision: null }), valuePreviews(1)]);
  expect(read).toMatchObject([{ current: { modRevision: '2' } }, [{ size: 40_000 }]]);
});

it('a preview that nobody asked for gives up, and begins no further value', async () => {
  const { valuePreviews, underWay } = await sending(100_000);
  expect(await valuePreviews(8, 2000)).toEqual(['slow']);
  expect(underWay.max).toBe(1);
});

it('a huge value is read for a preview only when the user asks for it', async () => {
  const bytes = 11 * 2 ** 20;
  const { valuePreviews } = await sending(0, bytes);
  expect(await valuePreviews(1, 60_000)).toEqual(['slow']);
  expect(await valuePreviews(1)).toMatchObject([{ size: bytes }]);
});

it('a huge value says nothing about the kind of store', async () => {
  const server = await LyingServer.start([[KV.method.range, (reply) => reply.announce(200 * 2 ** 20)]]);
  const served = serveKeys([server.endpoint]);
  onTestFinished(() => served.dispose().then(() => server.stop()));
  expect(await served.keys.contents.store({ connection })).toBe('other');
});
