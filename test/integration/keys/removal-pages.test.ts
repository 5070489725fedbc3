import { fromBinary } from '@bufbuild/protobuf';
import { expect, it, onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { countPrefix } from '../../../src-main/keys/edits';
import { removeInBatches } from '../../../src-main/keys/prefix-removal';
import type { PrefixRemovalScope } from '../../../src-shared/contract/keys';
import { encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { writerOf } from '../../support/keys/writer';

const { input, output } = KV.method.range;
const header = { memberId: 1n, clusterId: 1n, revision: 5n };

/** Counts and removes a folder of a server that answers each Range in that way. */
async function removeFrom(lie: Lie, scope: PrefixRemovalScope): Promise<void> {
  const server = await LyingServer.start([[KV.method.range, lie]]);
  onTestFinished(() => server.stop());
  const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
  onTestFinished(() => client.dispose());

  const folder = { prefix: Buffer.from('a/') };
  const { signal } = new AbortController();
  const confirmed = await countPrefix(client, folder, { signal });
  await removeInBatches(
    writerOf(client),
    { ...folder, confirmed, scope },
    { signal, deleted: () => undefined },
  );
}

it('a removal asks for few keys while it does not know how narrow the link is', async () => {
  const limits: bigint[] = [];
  const empty: Lie = (reply, request) => {
    const { keysOnly, limit } = fromBinary(input, request);
    if (keysOnly) limits.push(limit);
    reply.send(encoded(output, { header }));
    reply.end();
  };
  await removeFrom(empty, 'all');
  expect(limits).toEqual([1000n]);
});

it('a removal asks for fewer keys after a page was too large', async () => {
  const limits = new Set<bigint>();
  const narrow: Lie = (reply, request) => {
    const { keysOnly, limit } = fromBinary(input, request);
    if (keysOnly) limits.add(limit);
    if (keysOnly && limit > 200n) reply.announce(2 ** 30);
    else {
      reply.send(encoded(output, { header }));
      reply.end();
    }
  };
  await removeFrom(narrow, 'all');
  expect([...limits]).toEqual([1000n, 125n]);
});

it('a removal ends when its server has more keys for ever', async () => {
  let pages = 0;
  const endless: Lie = (reply) => {
    const kvs = [{ key: Buffer.from(`a/${String(pages++).padStart(9, '0')}`), createRevision: 6n }];
    reply.send(encoded(output, { header, kvs, count: 1n, more: true }));
    reply.end();
  };
  await expect(removeFrom(endless, 'existing')).rejects.toMatchObject({ code: 'ANSWER_UNREADABLE' });
  expect(pages).toBeLessThan(1100);
});
