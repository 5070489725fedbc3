import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { noteSaved } from '../../connection/saved';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import DeleteKey from './DeleteKey.vue';
import { typed } from './drafts/drafts';
import { useKeys } from './view/store';

vi.mock('../../connection/ClusterLine.vue', () => ({ default: () => null }));
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
fakeLive(fakeEngine.jobs.watch);
fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
enableAutoUnmount(afterEach);

const connection = { kind: 'local', cluster: 'c' } as const;
const path = new TextEncoder().encode('k');
const current = { key: path, value: path, createRevision: '2', modRevision: '2', version: '1', lease: null };
const stubs = { UiDialog: { template: '<div><slot /></div>' }, KubernetesWarning: true };

it.each([undefined, 'typed later'])(
  'a deletion drops only the edit from before it, and leaves: %s',
  async (later) => {
    setActivePinia(createPinia());
    const type = (text: string) => useKeys().keepDraft(connection, path, typed(path, current, 'text', text));
    type('typed before');
    fakeEngine.keys.get.mockResolvedValue({ current, revision: '2' });
    fakeEngine.keys.remove.mockImplementation(() => {
      if (later) type(later);
      return Promise.resolve({ kind: 'removed', deleted: 1, revision: '3' });
    });
    const dialog = mount(DeleteKey, { props: { open: true, connection, path }, global: { stubs } });
    await flushPromises();
    await dialog.get('form').trigger('submit');
    await flushPromises();
    expect(useKeys().draftOf(connection, path)?.text).toBe(later);
  },
);

it('deletes nothing in another cluster until the user has reloaded the key', async () => {
  setActivePinia(createPinia());
  const { get, remove } = fakeEngine.keys;
  for (const modRevision of ['2', '1204'])
    get.mockResolvedValueOnce({ current: { ...current, modRevision }, revision: modRevision });
  remove.mockRejectedValue({ code: 'OTHER_CLUSTER', data: { endpoint: 'http://e1', action: 'Txn' } });
  const dialog = mount(DeleteKey, { props: { open: true, connection, path }, global: { stubs } });
  await flushPromises();
  await dialog.get('form').trigger('submit');
  await flushPromises();
  expect(dialog.text()).toContain('Another cluster answers');
  await dialog.get('form').trigger('submit');
  expect(remove).toHaveBeenCalledOnce();
  await dialog
    .findAll('button')
    .find((each) => each.text() === 'Reload the key')
    ?.trigger('click');
  await flushPromises();
  await dialog.get('form').trigger('submit');
  expect(remove.mock.lastCall?.[0].guard).toMatchObject({ modRevision: '1204' });
});

it('after a new sign-in, repeats a refused read and forgets a refused deletion', async () => {
  setActivePinia(createPinia());
  const { get, remove } = fakeEngine.keys;
  const refusal = { code: 'PASSWORD_MISSING', data: { user: 'ann' } };
  get.mockRejectedValueOnce(refusal).mockResolvedValue({ current, revision: '2' });
  remove.mockRejectedValue(refusal);
  const dialog = mount(DeleteKey, { props: { open: true, connection, path }, global: { stubs } });
  async function signIn() {
    await flushPromises();
    expect(dialog.text()).toContain('password');
    noteSaved();
    await flushPromises();
    expect(dialog.text()).not.toContain('password');
  }
  await signIn();
  await dialog.get('form').trigger('submit');
  await signIn();
  expect(remove).toHaveBeenCalledOnce();
});
