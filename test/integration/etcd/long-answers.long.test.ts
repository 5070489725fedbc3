import { describe, it, type TestContext, vi } from 'vitest';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { pause } from '../../../src-main/base/live';
import { silentLog } from '../../../src-main/base/log';
import { put, range } from '../../../src-main/etcd/calls/kv';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { readKeys } from '../../../src-main/etcd/watch/mirror';
import { getAtMember } from '../../../src-main/keys/edits';
import { scan } from '../../../src-main/etcd/calls/scan';
import { startCluster } from '../../support/etcd/etcd';
import { LyingServer } from '../../support/etcd/lying-server';
import { TcpProxy } from '../../support/tcp-proxy';

const key = Buffer.from('a/large');
/** It takes 8 s at 10 kB a second; the default deadline is 5 s. */
const BYTES = 80_000;

function storeOf({ onTestFinished }: TestContext): DisposableStore {
  const store = new DisposableStore();
  onTestFinished(() => store.dispose());
  return store;
}

/** A client whose member has a large value, behind a narrow link. */
async function narrowClient(test: TestContext, bytesPerSecond = 10_000): Promise<EtcdClient> {
  const store = storeOf(test);
  const cluster = store.add(await startCluster({ size: 1 }));
  const proxy = store.add(await TcpProxy.open(cluster.node('n1').clientPort));
  const client = store.add(new EtcdClient({ endpoints: [proxy.url], log: silentLog }));
  await put(client, { key, value: new Uint8Array(BYTES) });
  proxy.slow({ delayMs: 0, bytesPerSecond });
  return client;
}

describe.concurrent('past its deadline', () => {
  it('a site goes on loading while its answer arrives', async (test) => {
    const { keys } = await readKeys(await narrowClient(test), { key, rangeEnd: Buffer.from('a0') });
    test.expect([...keys.values()].map(({ value }) => value.length)).toEqual([BYTES]);
  });

  it('a read at one member goes on while its answer arrives', async (test) => {
    const { current } = await getAtMember(await narrowClient(test), key);
    test.expect(current?.value).toHaveLength(BYTES);
  });

  it('a scan lets a small page go on while it arrives', async (test) => {
    const client = await narrowClient(test);
    const read = vi.spyOn(client, 'call');
    const { value: page } = await scan(client, [{ key, rangeEnd: Buffer.from('a0') }], test).next();
    test.expect(page?.kvs[0]?.value).toHaveLength(BYTES);
    test.expect(read.mock.calls.map(([, , options]) => options?.extendsDeadline)).toEqual([true]);
  });

  it('a write goes on while the old value arrives', async (test) => {
    const { prevKv } = await put(await narrowClient(test), { key, prevKv: true });
    test.expect(prevKv?.value).toHaveLength(BYTES);
  });

  it('a read waits behind a long write although the link loses a part of its 10 kB a second', async (test) => {
    const client = await narrowClient(test, 8700);
    const states: string[] = [];
    client.health.onChange(() => states.push(...client.health.value.map(({ state }) => state)));
    const write = put(client, { key, value: new Uint8Array(60_000) });
    await pause(4000);
    await Promise.all([write, range(client, { key, countOnly: true })]);
    test.expect(states).not.toContain('fails');
  });

  it('a call ends when its caller has named the deadline', async (test) => {
    const read = range(await narrowClient(test), { key }, { deadlineMs: 2000 });
    await test.expect(read).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  });

  it.for([
    ['DEADLINE_EXCEEDED', range],
    ['OUTCOME_UNKNOWN', put],
  ] as const)('a call ends with %s when the member answers only its probes', async ([code, send], test) => {
    const server = await LyingServer.start([
      [KV.method.range, (reply) => reply.announce(BYTES)],
      [KV.method.put, () => undefined],
    ]);
    test.onTestFinished(() => server.stop());
    const client = storeOf(test).add(new EtcdClient({ endpoints: [server.endpoint], log: silentLog }));
    await test.expect(send(client, { key })).rejects.toMatchObject({ code });
    test.expect((server.calls.get('Range') ?? 0) + (server.calls.get('Put') ?? 0)).toBe(1);
  });
});
