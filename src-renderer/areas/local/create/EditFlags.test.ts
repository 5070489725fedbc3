import { defaultTuning } from '@shared/contract/local';
import { flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { sampleCluster } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import EditFlags from './EditFlags.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

it('refused flags stay in the field, and saved ones close the dialog', async () => {
  const { setFlags } = fakeEngine.local;
  setFlags.mockRejectedValueOnce({ code: 'CLUSTER_RUNNING', data: { name: 'local' } }).mockResolvedValue();
  const cluster = { ...sampleCluster([]), tuning: { ...defaultTuning, extraFlags: ['--a=1'] } };
  const dialog = mount(EditFlags, {
    props: { open: true, cluster },
    global: { plugins: [createPinia()], stubs: { UiDialog: { template: '<div><slot /></div>' } } },
  });
  const submit = () => dialog.get('form').trigger('submit').then(flushPromises);
  expect(dialog.get('textarea').element.value).toBe('--a=1');
  await dialog.get('textarea').setValue(' --b=2\n\n--c --d=x y');
  await submit();
  expect(dialog.text()).toContain('Stop all of its nodes first.');
  await submit();
  expect(setFlags).toHaveBeenLastCalledWith({ cluster: cluster.id, extraFlags: ['--b=2', '--c', '--d=x y'] });
  expect(dialog.emitted('update:open')).toEqual([[false]]);
});
