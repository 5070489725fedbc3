import type { Cluster } from '@shared/contract/local';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { sampleCluster, up } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import RollingNotice from './RollingNotice.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../../connection/remotes', () => ({
  useRemotes: () => ({ connections: [], snapshots: [], told: true }),
}));

const calls = fakeEngine.local;
const { state } = fakeLive(calls.watch);
fakeLive(fakeEngine.jobs.watch);
enableAutoUnmount(afterEach);
beforeEach(() => setActivePinia(createPinia()));

const rolling = { version: '3.7.5', path: '/opt/new/etcd', nodes: ['n2'] };

function show(part: Partial<Cluster>) {
  const cluster = sampleCluster([up, up, up], { version: '3.6.18', etcdPath: '/opt/old/etcd', ...part });
  state.value = { clusters: [cluster], unreadable: [] };
  return mount(RollingNotice);
}

it('says which node has which etcd after an unfinished change, and leads either way', async () => {
  calls.rollEtcd.mockResolvedValue({ job: 'j1' });
  const wrapper = show({ rolling });
  expect(wrapper.text()).toContain('n2 has etcd 3.7.5. n1, n3 have etcd 3.6.18.');
  for (const button of wrapper.findAll('button')) {
    await button.trigger('click');
    await flushPromises();
  }
  expect(calls.rollEtcd.mock.calls.map(([input]) => input.etcdPath)).toEqual([
    '/opt/new/etcd',
    '/opt/old/etcd',
  ]);
});

it('offers neither way while the change is under way', () => {
  expect(show({ rolling, busy: 'upgrading' }).text()).toBe('');
});
