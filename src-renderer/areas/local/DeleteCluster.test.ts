import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { sampleCluster } from '../../members/sample';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import DeleteCluster from './DeleteCluster.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

fakeLive(fakeEngine.jobs.watch);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);

fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
});

const UiDialog = { template: '<div><slot /><slot name="footer" /></div>' };
const cluster = sampleCluster();

async function show() {
  const wrapper = mount(DeleteCluster, { props: { open: true, cluster }, global: { stubs: { UiDialog } } });
  await flushPromises();
  return wrapper;
}

it('says which data is not deleted, because a link leads to it', async () => {
  fakeEngine.local.linkedFolders.mockResolvedValue([{ folder: cluster.folder, target: '/disk/ab' }]);
  const wrapper = await show();
  expect(fakeEngine.local.linkedFolders).toHaveBeenCalledWith({ cluster: cluster.id });
  expect(wrapper.text()).toContain('What this link leads to is not deleted');
  expect(wrapper.get('li').text()).toBe(`${cluster.folder} → /disk/ab`);
});

it('says nothing of links where there are none', async () => {
  fakeEngine.local.linkedFolders.mockResolvedValue([]);
  const wrapper = await show();
  expect(wrapper.text()).not.toContain('link');
  expect(wrapper.text()).toContain(cluster.folder);
});

it('does not offer to cancel what is under way', async () => {
  fakeEngine.local.linkedFolders.mockResolvedValue([]);
  fakeEngine.local.remove.mockReturnValue(new Promise(() => undefined));
  const wrapper = await show();
  expect(wrapper.text()).toContain('Cancel');
  await wrapper.get('input').setValue(cluster.name);
  await wrapper.get('form').trigger('submit');
  expect(wrapper.text()).not.toContain('Cancel');
  expect(wrapper.text()).toContain('closing does not stop it');
});
