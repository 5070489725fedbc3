import { flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import EtcdMirror from './EtcdMirror.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

const settings = fakeLive(fakeEngine.settings.watch);

it('a mirror is changed and removed, and one without https is refused with what to type', async () => {
  const update = fakeEngine.settings.update.mockReturnValue(new Promise(() => undefined));
  settings.state.value = {
    theme: 'system',
    interfaceSize: 100,
    etcdPaths: [],
    mirror: 'https://old.example',
    refreshMs: 1000,
    columns: {},
    tour: 'done',
    problem: null,
  };
  const wrapper = mount(EtcdMirror, { global: { plugins: [createPinia()] } });
  await flushPromises();
  expect(wrapper.get('input').element.value).toBe('https://old.example');
  for (const typed of [' https://new.example/etcd ', '', 'http://new.example']) {
    await wrapper.get('input').setValue(typed);
    expect(wrapper.find('[role="alert"]').exists()).toBe(false);
    await wrapper.get('form').trigger('submit');
  }
  expect(update.mock.calls).toEqual([[{ mirror: 'https://new.example/etcd' }], [{ mirror: '' }]]);
  expect(wrapper.get('[role="alert"]').text()).toContain('starts with https://');
});
