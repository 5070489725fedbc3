import { fromBinary } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { keyPages } from '../../../src-main/etcd/calls/key-pages';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { readKeys } from '../../../src-main/etcd/watch/mirror';
import { scan } from '../../../src-main/etcd/calls/scan';
import { leaseSource } from '../../../src-main/leases/source';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';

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

const folder = { key: Buffer.from('a/'), rangeEnd: Buffer.from('a0') };
const { signal } = new AbortController();

/** The most keys that a read of 400 tiny ones asks for at once, from a server whose database has this size. */
async function largestPage(read: (client: EtcdClient) => Promise<unknown>, dbSizeInUse: bigint) {
  const all = times(400, 1).map((_, at) => ({ key: Buffer.from(`a/${1000 + at}`), ...written }));
  let largest = 0;
  const page: Lie = (reply, request) => {
    const { key, rangeEnd, limit } = fromBinary(input, request);
    const rest = all.filter((each) => each.key.compare(key) >= 0 && each.key.compare(rangeEnd) < 0);
    const [kvs, more] = [rest.slice(0, Number(limit)), limit > 0 && rest.length > limit];
    largest = Math.max(largest, kvs.length);
    answering(encoded(output, { header, kvs, count: BigInt(rest.length), more }))(reply, request);
  };
  const { status } = Maintenance.method;
  const server = await LyingServer.start([
    [KV.method.range, page],
    [status, answering(encoded(status.output, { header, leader: 1n, dbSizeInUse }))],
  ]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());
  await read(client);
  return largest;
}

async function scanAll(client: EtcdClient): Promise<void> {
  let keys = 0;
  for await (const { kvs } of scan(client, [folder], { signal })) keys += kvs.length;
  expect(keys).toBe(400);
}

async function listAll(client: EtcdClient): Promise<void> {
  let keys = 0;
  for await (const page of keyPages(client, folder, null, signal))
    for (const { count } of page.runs()) keys += count;
  expect(keys).toBe(400);
}

it.each([
  ['a listing', listAll],
  ['a scan', scanAll],
  ['a small range', (client: EtcdClient) => readKeys(client, folder)],
  ['a search for leases', (client: EtcdClient) => leaseSource(() => client).ofKeys(folder.key, signal)],
])('%s has large pages only where the database has no room for large values', async (_, read) => {
  expect(await largestPage(read, 600_000_000n)).toBeLessThanOrEqual(25);
  expect(await largestPage(read, 100_000n)).toBeGreaterThanOrEqual(250);
});
