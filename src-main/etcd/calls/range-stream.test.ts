import { create, toBinary } from '@bufbuild/protobuf';
import { BytesValueSchema } from '@bufbuild/protobuf/wkt';
import { expect, it, onTestFinished, vi } from 'vitest';
import { silentLog } from '../../base/log';
import { RangeStreamResponseSchema } from '../gen/kv_pb';
import { EtcdClient } from '../client/client';
import { rangeStream } from './range-stream';

it.each([
  ['goes on while its parts come in time', [15, 15, 15, 15, 15], 5],
  ['ends before its growing parts take too long', [8, 16, 32, 64], 3],
])('a stream %s', async (_, seconds, taken) => {
  const client = new EtcdClient({ endpoints: [], log: silentLog });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => {
    vi.useRealTimers();
    client.dispose();
  });
  vi.spyOn(client, 'receive').mockImplementation(async function* (_method, _request, options) {
    for (const [index, took] of seconds.entries()) {
      await vi.advanceTimersByTimeAsync(took * 1000);
      options?.signal?.throwIfAborted();
      const kvs = [{ key: Uint8Array.of(index + 1) }];
      const part = create(RangeStreamResponseSchema, { rangeResponse: { kvs } });
      yield create(BytesValueSchema, { value: toBinary(RangeStreamResponseSchema, part) });
    }
  });
  const range = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0), revision: 5n };
  const options = { signal: new AbortController().signal, deadlineMs: 60_000 };
  let keys = 0;
  for await (const { length } of rangeStream(client, range, options)) keys += length;
  expect(keys).toBe(taken);
});
