import { mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { nextTick } from 'vue';
import { sampleCluster } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import RecoveryUndone from './RecoveryUndone.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);

const { state } = fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);

function tell(recoveryUndone: boolean): void {
  state.value = { clusters: [sampleCluster([{ kind: 'stopped' }], { recoveryUndone })], unreadable: [] };
}

it('a restore that was undone is announced until a node starts', async () => {
  setActivePinia(createPinia());
  tell(true);
  const wrapper = mount(RecoveryUndone);
  expect(wrapper.text()).toContain('demo was not restored');
  tell(false);
  await nextTick();
  expect(wrapper.text()).toBe('');
  wrapper.unmount();
});
