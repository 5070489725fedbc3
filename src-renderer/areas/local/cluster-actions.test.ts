import type { Cluster } from '@shared/contract/local';
import { flushPromises } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, expect, it, vi } from 'vitest';
import { killed, sampleCluster, up } from '../../members/sample';
import { fakeEngine, fakeInfo, sampleInfo } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { rowsOf } from '../../ui/overlays/menu';
import { menuOfCluster, useClusterActions } from './cluster-actions';
import { useClusters } from './state/clusters';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);

const calls = fakeEngine.local;
fakeLive(calls.watch);
fakeLive(fakeEngine.connections.watch);
beforeEach(() => {
  calls.start.mockReset().mockResolvedValue(undefined);
  calls.startNode.mockReset().mockResolvedValue(undefined);
});

async function startRest(cluster: Cluster): Promise<void> {
  setActivePinia(createPinia());
  useClusterActions().run('startRest', cluster);
  await flushPromises();
}

const cluster = sampleCluster([up, killed, killed]);

it('stopped members are started all at once', async () => {
  await startRest(cluster);
  expect(calls.startNode.mock.calls.map(([{ node }]) => node)).toEqual(['n2', 'n3']);
  expect(calls.start).not.toHaveBeenCalled();
});

it('stopped nodes that are yet to join are left to the engine, which lets them in one by one', async () => {
  const nodes = cluster.nodes.map((node) =>
    node.name === 'n1' ? node : { ...node, joins: 'voter' as const },
  );
  await startRest({ ...cluster, nodes });
  expect(calls.start).toHaveBeenCalledWith({ cluster: 'c1' });
  expect(calls.startNode).not.toHaveBeenCalled();
});

it('a cluster is opened to other users after a question, and closed to them at once', async () => {
  fakeInfo.value = sampleInfo;
  calls.setShared.mockReset().mockResolvedValue(undefined);
  setActivePinia(createPinia());
  useClusterActions().run('share', { ...cluster, isShared: false });
  expect(useClusters().asking).toEqual({ about: 'share', cluster: 'c1' });
  useClusterActions().run('share', { ...cluster, isShared: true });
  await flushPromises();
  expect(calls.setShared.mock.calls.map(([input]) => input)).toEqual([{ cluster: 'c1', isShared: false }]);
});

it('the menu of a cluster is short, because it groups its entries', () => {
  setActivePinia(createPinia());
  const rows = rowsOf(useClusterActions().menu(cluster, menuOfCluster));
  expect(rows.map((row) => (row.kind === 'separator' ? '-' : row.label)).join(', ')).toBe(
    'Add a node…, Upgrade etcd…, -, Network, Backup and recovery, Access, Settings, -, Duplicate…, Delete…',
  );
});
