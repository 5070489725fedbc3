import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { anySender, fakeEngine } from '../../rpc/fake-engine.fixture';
import { asConfirmed } from '../../rpc/wire';
import UiNumberInput from '../../ui/form/UiNumberInput.vue';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import ChangeLease from './ChangeLease.vue';

vi.mock('../../connection/ClusterLine.vue', () => ({ default: () => null }));
vi.mock('../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

const { put } = fakeEngine.keys;
const connection = { kind: 'local', cluster: 'c1' } as const;
const key = {
  key: Uint8Array.of(0x6b),
  value: Uint8Array.of(0xff),
  createRevision: '2',
  modRevision: '2',
  version: '1',
  lease: '7b',
};

enableAutoUnmount(afterEach);
beforeEach(() => {
  put.mockResolvedValue({ kind: 'saved', revision: '3' });
});

function show() {
  const wrapper = mount(ChangeLease, {
    props: {
      open: true,
      connection,
      of: key,
      'onUpdate:open': (open: boolean) => void wrapper.setProps({ open }),
    },
    global: { stubs: { UiDialog: plainDialog } },
  });
  const submit = async (lease: string) => {
    await wrapper.get('input').setValue(lease);
    await wrapper.get('form').trigger('submit');
    await flushPromises();
  };
  return { wrapper, submit, isOpen: () => wrapper.find('[role=dialog]').exists() };
}

it('shows the lease of a key, and attaches the key to another with exactly the value that it has', async () => {
  const { wrapper, submit, isOpen } = show();
  expect(wrapper.get('input').element.value).toBe('000000000000007b');
  await submit('7c');
  expect(put).toHaveBeenCalledExactlyOnceWith(
    {
      connection,
      key: key.key,
      value: key.value,
      lease: { kind: 'lease', id: '7c' },
      guard: { kind: 'unchanged', createRevision: '2', modRevision: '2', version: '1', value: key.value },
    },
    asConfirmed(anySender),
  );
  expect(isOpen()).toBe(false);
});

it('keeps a value that somebody else wrote in the meantime', async () => {
  const theirs = { ...key, value: Uint8Array.of(1), modRevision: '1204' };
  put.mockResolvedValueOnce({ kind: 'conflict', current: theirs });
  const { wrapper, submit, isOpen } = show();
  await submit('');
  expect(wrapper.text()).toContain(
    'The key changed in the meantime, at revision 1,204, so this attempt changed nothing.',
  );
  await submit('');
  expect(put).toHaveBeenLastCalledWith(
    expect.objectContaining({ value: theirs.value, lease: { kind: 'none' } }),
    asConfirmed(anySender),
  );
  expect(isOpen()).toBe(false);
});

it('says beside the field that there is no such lease', async () => {
  put.mockRejectedValue({ code: 'LEASE_NOT_FOUND', data: { lease: '7c' } });
  const { wrapper, submit } = show();
  await submit('7c');
  expect(wrapper.get('[role=alert]').text()).toContain('There is no lease 7c');
  await wrapper.get('input').setValue('7d');
  expect(wrapper.find('[role=alert]').exists()).toBe(false);
});

it('gives each try the whole TTL, and revokes only the leases that surely got no key', async () => {
  const { grant, revoke } = fakeEngine.leases;
  for (const id of ['a', 'b', 'c', 'd']) grant.mockResolvedValueOnce({ id, ttl: 60 });
  revoke.mockResolvedValue({ kind: 'revoked' });
  put.mockResolvedValueOnce({ kind: 'conflict', current: key });
  put.mockRejectedValueOnce({ code: 'PERMISSION_DENIED', data: { user: 'ann', action: 'Txn', key: 'k' } });
  put.mockRejectedValueOnce(new Error('The link broke'));
  const { wrapper, isOpen } = show();
  await wrapper.getComponent(UiNumberInput).setValue(60);
  for (let tries = 0; tries < 4; tries++) {
    await wrapper.get('form').trigger('submit');
    await flushPromises();
  }
  expect(put.mock.lastCall?.[0].lease).toEqual({ kind: 'lease', id: 'd' });
  expect(revoke.mock.calls.map(([{ id }]) => id)).toEqual(['a', 'b']);
  expect(isOpen()).toBe(false);
});

it('says that another cluster answers, and keeps that cluster’s value at the next try', async () => {
  const restored = { ...key, value: Uint8Array.of(1), clusterId: 'b2' };
  put.mockRejectedValueOnce({ code: 'OTHER_CLUSTER', data: { endpoint: 'http://e1', action: 'Txn' } });
  fakeEngine.keys.get.mockResolvedValue({ current: restored, revision: '9' });
  const { wrapper, submit } = show();
  await submit('');
  expect(wrapper.text()).toContain('Another cluster answers');
  await submit('');
  expect(put.mock.lastCall?.[0]).toMatchObject({ value: restored.value, guard: { clusterId: 'b2' } });
});

it.each(['1h', '3600 sec'])('writes nothing with a TTL of %j', async (ttl) => {
  const { wrapper } = show();
  await wrapper.get('[role=spinbutton]').setValue(ttl);
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(wrapper.get('[role=alert]').text()).toContain('seconds');
  expect(put).not.toHaveBeenCalled();
  expect(fakeEngine.leases.grant).not.toHaveBeenCalled();
});
