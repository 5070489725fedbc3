import { fromBinary } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { countPrefix } from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import { encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';

it('a removal asks for few keys while it does not know how narrow the link is', async () => {
  const { input, output } = KV.method.range;
  const limits: bigint[] = [];
  const empty: Lie = (reply, request) => {
    const { keysOnly, limit } = fromBinary(input, request);
    if (keysOnly) limits.push(limit);
    reply.send(encoded(output, { header: { memberId: 1n, clusterId: 1n, revision: 5n } }));
    reply.end();
  };
  const server = await LyingServer.start([[KV.method.range, empty]]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());

  const folder = { prefix: Buffer.from('a/') };
  const { signal } = new AbortController();
  const confirmed = await countPrefix(client, folder, { signal });
  await removeInBatches(client, { ...folder, confirmed, scope: 'all' }, { signal, deleted: () => undefined });
  expect(limits).toEqual([1000n]);
});
