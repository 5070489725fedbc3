import { type ClusterTuning, defaultTuning, type NodeDatabase } from '@shared/contract/local';
import { flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { sampleCluster } from '../../../members/sample';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import EditTuning from './EditTuning.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const tuning: ClusterTuning = {
  ...defaultTuning,
  quotaBytes: 2 * 2 ** 20,
  autoCompaction: { mode: 'revision', retention: '50' },
  extraFlags: ['--a=1'],
};
const cluster = { ...sampleCluster([]), tuning };
const { setTuning } = fakeEngine.local;

function open(databases: NodeDatabase[] = []) {
  fakeEngine.local.databases.mockResolvedValue(databases);
  setTuning.mockReset().mockResolvedValue();
  const dialog = mount(EditTuning, {
    props: { open: true, cluster },
    global: { plugins: [createPinia()], stubs: { UiDialog: { template: '<div><slot /></div>' } } },
  });
  const label = dialog.findAll('label').find((each) => each.text() === 'Database quota');
  const quota = dialog.get(`[id="${label?.attributes('for') ?? ''}"]`);
  return { dialog, quota, submit: () => dialog.get('form').trigger('submit').then(flushPromises) };
}

it('a reload asks first while the open dialog has input', async () => {
  const asks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  const { dialog } = open();
  expect(asks()).toBe(false);
  await dialog.get('textarea').setValue('--b=2');
  expect(asks()).toBe(true);
  dialog.unmount();
});

it('refused flags stay in the field, and saved ones close the dialog', async () => {
  const { dialog, submit } = open();
  setTuning.mockRejectedValueOnce({ code: 'CLUSTER_RUNNING', data: { name: 'local' } });
  expect(dialog.get('textarea').element.value).toBe('--a=1');
  await dialog.get('textarea').setValue(' --b=2\n\n--c --d=x y');
  await submit();
  expect(dialog.text()).toContain('Stop all of its nodes first.');
  await submit();
  const extraFlags = ['--b=2', '--c', '--d=x y'];
  expect(setTuning).toHaveBeenLastCalledWith({ cluster: cluster.id, tuning: { ...tuning, extraFlags } });
  expect(dialog.emitted('update:open')).toEqual([[false]]);
});

it('the quota can be raised, and a bad one is not sent', async () => {
  const { quota, submit } = open();
  await quota.setValue('0');
  await submit();
  expect(quota.attributes('aria-invalid')).toBe('true');
  await quota.setValue('16');
  await submit();
  expect(setTuning.mock.calls).toEqual([
    [{ cluster: cluster.id, tuning: { ...tuning, quotaBytes: 2 ** 24 } }],
  ]);
});

it('says when it shows earlier input instead of the saved settings, and can go back to them', async () => {
  const { dialog } = open();
  await dialog.get('textarea').setValue('--b=2');
  await dialog.setProps({ open: false });
  await dialog.setProps({ open: true });
  await dialog.get('[role="status"] button').trigger('click');
  expect(dialog.get('textarea').element.value).toBe('--a=1');
  expect(dialog.text()).not.toContain('What you typed earlier');
});

it('warns of a quota that a node’s current database has already reached', async () => {
  const database = { node: 'n2', file: '/db', index: null, writtenAt: '' };
  const { dialog, quota } = open([
    { ...database, folder: 'data', size: 5 * 2 ** 20 },
    { ...database, folder: 'data-20270101', size: 50 * 2 ** 20 },
  ]);
  await flushPromises();
  expect(dialog.text()).toMatch(/The database of n2 is already 5(\.0)?\sMiB, but the quota is 2\sMiB/);
  await quota.setValue('6');
  expect(dialog.text()).not.toContain('etcd will refuse writes');
});
