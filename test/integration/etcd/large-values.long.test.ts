import { fromBinary } from '@bufbuild/protobuf';
import { afterEach, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV, RangeRequestSchema } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { get, isAt, put } from '../../../src-main/keys/edits';
import { encoded, LyingServer } from '../../support/etcd/lying-server';
import { writerOf } from '../../support/keys/writer';

const MIB = 2 ** 20;

describe('a key with a value that no window could show', () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  async function connect(bytes: number) {
    const header = { revision: 5n, clusterId: 1n };
    const kv = { key: Buffer.from('k'), createRevision: 2n, modRevision: 3n, version: 2n };
    const kvs = [{ ...kv, value: new Uint8Array(bytes) }];
    const read = encoded(KV.method.range.output, { header, count: 1n, kvs });
    const refused = encoded(KV.method.txn.output, {
      header,
      responses: [{ response: { case: 'responseRange', value: { count: 1n, kvs } } }],
    });
    const server = await LyingServer.start([
      [
        KV.method.range,
        (reply, request) => {
          const { keysOnly } = fromBinary(RangeRequestSchema, request);
          reply.send(keysOnly ? encoded(KV.method.range.output, { header, count: 1n, kvs: [kv] }) : read);
          reply.end();
        },
      ],
      [
        KV.method.txn,
        (reply) => {
          reply.send(refused);
          reply.end();
        },
      ],
    ]);
    ends.push(() => server.stop());
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    ends.push(() => client.dispose());
    return client;
  }
  const key = Buffer.from('k');
  const tooLarge = { code: 'VALUE_TOO_LARGE', data: { mib: 9, limitMib: 8 } };

  it('is said to have one, and can be compared all the same', async () => {
    const client = await connect(8 * MIB + 1);
    await expect(get(client, key, null, { log: silentLog })).rejects.toMatchObject(tooLarge);
    expect(await isAt(client, key, { modRevision: '3' })).toBe(true);
  });

  it('is not handed over after a save that it refused', async () => {
    const client = await connect(8 * MIB + 1);
    const guard = { kind: 'unchanged', modRevision: '2' } as const;
    const action = { key, value: key, lease: { kind: 'keep' }, guard } as const;
    await expect(put(writerOf(client), action)).rejects.toMatchObject(tooLarge);
  });

  it('is read as long as it can be shown', async () => {
    const { current } = await get(await connect(8 * MIB), key, null, { log: silentLog });
    expect(current?.value.length).toBe(8 * MIB);
  });
});
