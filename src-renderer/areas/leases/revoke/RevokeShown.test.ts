import { flushPromises, mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import RevokeShown from './RevokeShown.vue';

vi.mock('../../../connection/ClusterLine.vue', () => ({ default: () => null }));
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);

const { mark, countMarked, revokeMarked } = fakeEngine.leases;

/** The dialog for one lease without keys, ready to be confirmed. */
async function show({ search = '', unsearched = 0 } = {}) {
  mark.mockResolvedValue({ count: 1, unsearched });
  countMarked.mockResolvedValue({ keys: 0, checksum: 0, isAll: true });
  revokeMarked.mockResolvedValue({ job: 'j' });
  const dialog = mount(RevokeShown, {
    props: { open: true, connection: { kind: 'local', cluster: 'c1' }, list: 'l', search },
    global: {
      stubs: {
        UiDialog: { template: '<div><slot /></div>' },
        KubernetesWarning: true,
        NamespaceWarning: true,
      },
    },
  });
  await flushPromises();
  await dialog.get('input').setValue('1');
  return { dialog, confirm: () => dialog.get('form').trigger('submit').then(flushPromises) };
}

it('asks again, once, when more keys are attached than it said', async () => {
  const { dialog, confirm } = await show();
  countMarked.mockResolvedValue({ keys: 5, checksum: 1, isAll: true });
  await confirm();
  expect(revokeMarked).not.toHaveBeenCalled();
  expect(dialog.text()).toContain('This deletes 5 keys.');
  countMarked.mockResolvedValue({ keys: 6, checksum: 2, isAll: true });
  await confirm();
  expect(revokeMarked).toHaveBeenCalledOnce();
  dialog.unmount();
});

it('revokes nothing when it is closed while it counts again', async () => {
  const { dialog, confirm } = await show();
  const confirmed = confirm();
  dialog.unmount();
  await confirmed;
  expect(revokeMarked).not.toHaveBeenCalled();
});

it('revokes nothing when it cannot count again', async () => {
  const { dialog, confirm } = await show();
  countMarked.mockRejectedValue({ code: 'NO_LEADER', data: { endpoint: 'http://n1:2379' } });
  await confirm();
  expect(revokeMarked).not.toHaveBeenCalled();
  expect(dialog.text()).toContain('leader');
  dialog.unmount();
});

it('says when the search is not complete, and counts again on request', async () => {
  const { dialog } = await show({ search: 'ttl=60', unsearched: 7 });
  expect(dialog.text()).toContain('7 other leases have not been searched');
  mark.mockResolvedValue({ count: 8, unsearched: 0 });
  await dialog.get('button').trigger('click').then(flushPromises);
  expect(dialog.text()).toContain('8 leases match');
  expect(dialog.text()).not.toContain('not been searched');
  dialog.unmount();
});
