import { afterEach, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { range } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { Maintenance } from '../../../src-main/etcd/gen/maintenance_pb';
import { EtcdClient } from '../../../src-main/etcd/links/client';
import { LyingServer } from '../../support/etcd/lying-server';

describe('a server that sends many large answers at once', () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  it('has as many of them taken as there is room for, and its small ones beside them', async () => {
    const server = await LyingServer.start([[KV.method.range, (reply) => reply.announce(200 * 2 ** 20)]]);
    ends.push(() => server.stop());
    const client = new EtcdClient({ endpoints: [server.endpoint], log: silentLog });
    ends.push(() => client.dispose());
    const cancel = new AbortController();
    let refused = 0;
    const calls = Array.from({ length: 8 }, (_, at) =>
      range(client, { key: Uint8Array.of(at + 1) }, { signal: cancel.signal }).catch((error: unknown) => {
        if (cancel.signal.aborted) return;
        refused++;
        expect(error).toMatchObject({ code: 'ANSWER_UNREADABLE', data: { reason: { kind: 'too-large' } } });
      }),
    );
    await expect.poll(() => refused).toBe(6);
    await expect(client.call(Maintenance.method.status, {})).resolves.toMatchObject({ leader: 1n });
    cancel.abort();
    await Promise.all(calls);
    expect(refused).toBe(6);
  });
});
