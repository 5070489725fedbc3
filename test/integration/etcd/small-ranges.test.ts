import { fromBinary } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { readKeys } from '../../../src-main/etcd/watch/mirror';
import { encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';

const { input, output } = KV.method.range;
const header = { memberId: 1n, clusterId: 1n, revision: 5n };
const written = { createRevision: 2n, modRevision: 2n, version: 1n };
/** A server that gives up within a second has failed, and not run out of time. Milliseconds. */
const LATE_MS = 1200;

/** Reads values of these sizes and returns how many keys were sent. An answer above `maxBytes` times out, or stops after its length. */
async function keysSent(
  sizes: readonly number[],
  maxBytes = Infinity,
  way: 'late' | 'begun' = 'late',
): Promise<number> {
  const all = sizes.map((size, at) => ({
    key: Buffer.from(`a/${1000 + at}`),
    value: new Uint8Array(size),
    ...written,
  }));
  let sent = 0;
  const page: Lie = (reply, request) => {
    const { key, limit } = fromBinary(input, request);
    const rest = all.filter((each) => Buffer.compare(each.key, key) >= 0);
    const kvs = rest.slice(0, Number(limit));
    const answer = encoded(output, { header, kvs, count: BigInt(rest.length), more: rest.length > limit });
    if (answer.length > maxBytes) {
      if (way === 'begun') reply.announce(answer.length);
      else setTimeout(() => reply.end({ code: 4, message: 'context deadline exceeded' }), LATE_MS);
      return;
    }
    sent += kvs.length;
    reply.send(answer);
    reply.end();
  };
  const server = await LyingServer.start([[KV.method.range, page]]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  const reading = readKeys(client, { key: Buffer.from('a/'), rangeEnd: Buffer.from('a0') });
  await expect(reading).rejects.toMatchObject({ code: 'PREFIX_TOO_LARGE' });
  return sent;
}

const times = (count: number, size: number) => Array<number>(count).fill(size);

it('a range that begins with small values is not read whole before it is refused', async () => {
  expect(await keysSent([...times(16, 1), ...times(400, 30_000)])).toBe(16 + 64);
});

it('a range whose first page does not arrive is read in smaller pages, and only until it is too large', async () => {
  expect(await keysSent(times(16, 200_000), 1e6)).toBe(6);
});

it('a range is refused by the first bytes of a page that is too large', async () => {
  expect(await keysSent(times(16, 200_000), 1e6, 'begun')).toBe(0);
});
