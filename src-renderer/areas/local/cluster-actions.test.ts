import type { Cluster } from '@shared/contract/local';
import { flushPromises } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, expect, it, vi } from 'vitest';
import { killed, sampleCluster, up } from '../../members/sample';
import { fakeEngine, fakeInfo, sampleInfo } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { useClusterActions } from './cluster-actions';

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

it.each([false, true])(
  'the switch for other users changes a cluster whose isShared is %s',
  async (isShared) => {
    fakeInfo.value = sampleInfo;
    calls.setShared.mockReset().mockResolvedValue(undefined);
    setActivePinia(createPinia());
    useClusterActions().run('share', { ...cluster, isShared });
    await flushPromises();
    expect(calls.setShared).toHaveBeenCalledWith({ cluster: 'c1', isShared: !isShared });
  },
);
