import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey } from '../../../src-main/etcd/calls/kv';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { MemberObserver } from '../../../src-main/members/observer';
import { RunningNodes } from '../../../src-main/workload/running-nodes';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { until } from '../../support/until';

const key = Uint8Array.of(1);
const VARIABLES = ['grpc_proxy', 'https_proxy', 'http_proxy', 'HTTPS_PROXY', 'HTTP_PROXY', 'all_proxy'];

const open = new Set<{ dispose(): void }>();
let cluster: TestCluster;

beforeAll(async () => void (cluster = await startCluster({ size: 1 })));
afterAll(() => cluster.dispose());
beforeEach(() => {
  for (const name of ['no_proxy', 'no_grpc_proxy']) vi.stubEnv(name, '');
});
afterEach(() => {
  for (const each of open) each.dispose();
  open.clear();
  vi.unstubAllEnvs();
});

function setProxy(url: string): void {
  for (const name of VARIABLES) vi.stubEnv(name, url);
}

describe('while the environment names a proxy that is dead', () => {
  beforeEach(() => setProxy('http://127.0.0.1:1'));

  it('a client reaches etcd', async () => {
    const client = new EtcdClient({ endpoints: cluster.endpoints, log: silentLog });
    open.add(client);
    expect(await getKey(client, key)).toBeNull();
  });

  it('a local workload reaches etcd', async () => {
    const { endpoints } = cluster;
    const credentials = openCredentials({ user: null, tls: null, way: new RunningNodes(endpoints) });
    const client = new EtcdClient({ endpoints, credentials, log: silentLog });
    open.add(client);
    expect(await getKey(client, key)).toBeNull();
  });

  it('members are watched', async () => {
    const observer = new MemberObserver({ intervalMs: () => 1000, log: silentLog });
    open.add(observer);
    observer.setEndpoints(cluster.endpoints.map((url) => ({ url, name: 'n1', running: true })));
    await until('the member tells its status', () => observer.state.value.rows[0]?.status);
  });
});
