import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, disposePinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { dismissToast, toasts } from '../../ui/overlays/toast';
import DrillDetails from './DrillDetails.vue';
import { useDrills } from './store';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../connection/current', () => ({ useConnection: () => ({}) }));

fakeLive(fakeEngine.drills.watch);
fakeLive(fakeEngine.jobs.watch);
fakeLive(fakeEngine.toolchain.watch);
enableAutoUnmount(afterEach);

it.each([
  ['says so when it goes to another file', 'mine-2.yaml', ['Saved as a copy: mine-2.yaml']],
  ['says nothing when it goes to the same file', 'mine-1.yaml', []],
])('a save of the user’s own drill %s', async (_what, id, said) => {
  const pinia = setActivePinia(createPinia());
  onTestFinished(() => {
    disposePinia(pinia);
    for (const toast of toasts.value) dismissToast(toast.id);
  });
  fakeEngine.drills.read.mockResolvedValue({ script: null, problems: [] });
  fakeEngine.drills.save.mockResolvedValue({ id });
  const drill = { id: 'mine-1.yaml', title: 'Mine', yaml: 'old', path: '/data/drills/mine-1.yaml' };
  useDrills().drafts.set(drill.id, { before: 'old', yaml: 'new' });
  const details = mount(DrillDetails, { props: { drill }, global: { stubs: { UiCodeEditor: true } } });
  await details
    .findAll('button')
    .find((each) => each.text() === 'Save')
    ?.trigger('click');
  await flushPromises();
  expect(useDrills().chosen).toBe(id);
  expect(toasts.value.map(({ title }) => title)).toEqual(said);
});
