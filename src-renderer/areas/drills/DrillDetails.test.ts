import { drillScript } from '@shared/contract/drill-script';
import type { ListedDrill } from '@shared/contract/drills';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, disposePinia, setActivePinia } from 'pinia';
import * as v from 'valibot';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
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
beforeEach(() => {
  const pinia = setActivePinia(createPinia());
  return () => {
    disposePinia(pinia);
    for (const toast of toasts.value) dismissToast(toast.id);
  };
});

const drill = {
  id: 'mine-1.yaml',
  title: 'Mine',
  yaml: 'old',
  path: '/data/drills/mine-1.yaml',
  group: 'own',
  seconds: 10,
  last: null,
} satisfies ListedDrill;
const show = (shown: ListedDrill) =>
  mount(DrillDetails, { props: { drill: shown }, global: { stubs: { UiCodeEditor: true } } });
async function press(button: string): Promise<void> {
  const details = show(drill);
  await flushPromises();
  await details
    .findAll('button')
    .find((each) => each.text() === button)
    ?.trigger('click');
  await flushPromises();
}

it.each([
  ['says so when it goes to another file', 'mine-2.yaml', ['Saved as a copy: mine-2.yaml']],
  ['says nothing when it goes to the same file', 'mine-1.yaml', []],
])('a save of the user’s own drill %s', async (_what, id, said) => {
  fakeEngine.drills.read.mockResolvedValue({ script: null, problems: [] });
  fakeEngine.drills.save.mockResolvedValue({ id });
  useDrills().drafts.set(drill.id, { before: 'old', yaml: 'new' });
  await press('Save');
  expect(useDrills().chosen).toBe(id);
  expect(toasts.value.map(({ title }) => title)).toEqual(said);
});

it.each([
  ['runs the new version of a changed file', [{ ...drill, yaml: 'new' }], [['new', 5]], []],
  ['says so when the file is gone', [], [], ['The drill did not start, because mine-1.yaml is gone']],
])('“Run” %s', async (_what, files, started, said) => {
  fakeEngine.drills.read.mockImplementation(({ yaml: title }) => {
    const script = { title, about: 'A', nodes: title === 'new' ? 5 : 3, steps: [{ title, say: 'S' }] };
    return Promise.resolve({ script: v.parse(drillScript, script), problems: [] });
  });
  fakeEngine.drills.reload.mockResolvedValue(files);
  fakeEngine.drills.start.mockReset().mockResolvedValue(undefined);
  await press('Run');
  expect(fakeEngine.drills.start.mock.calls.map(([{ script, nodes }]) => [script.title, nodes])).toEqual(
    started,
  );
  expect(toasts.value.map(({ title }) => title)).toEqual(said);
});

it('a drill whose file cannot be read says why, in place of its editor', () => {
  fakeEngine.drills.read.mockResolvedValue({ script: null, problems: [] });
  const details = show({ ...drill, yaml: '', failure: { code: 'NOT_TEXT', data: { path: drill.path } } });
  expect(details.text()).toContain('mine-1.yaml');
  expect(details.findComponent({ name: 'UiCodeEditor' }).exists()).toBe(false);
});
