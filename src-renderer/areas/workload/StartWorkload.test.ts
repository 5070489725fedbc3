import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { reactive, ref } from 'vue';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import type { useMembers } from '../../members/members';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { dialogInPlace, isLocked } from '../../ui/overlays/real-dialog.fixture';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import StartWorkload from './StartWorkload.vue';
import { useWorkload } from './store';

const calls = fakeEngine.workload;
fakeLive(calls.watch);
const endpoints = ref(['http://x:2379']);
const shown: StorePart<typeof useConnection, 'ref' | 'name' | 'cluster'> & { remote: object } = {
  remote: reactive({ endpoints }),
  ref: null,
  name: 'prod',
  cluster: null,
};
const members: StorePart<typeof useMembers, 'state'> = { state: null };

vi.mock('../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));
vi.mock('../../members/members', () => ({ useMembers: () => members }));
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  calls.start.mockResolvedValue();
});

async function show(connection: ConnectionRef, dialog: object = { UiDialog: plainDialog }) {
  shown.ref = connection;
  const wrapper = mount(StartWorkload, {
    attachTo: document.body,
    props: { connection },
    global: { stubs: { ...dialog } },
  });
  useWorkload().asking = true;
  await flushPromises();
  return { wrapper };
}

it('a workload on a local cluster starts at once, with the plan of the form', async () => {
  const connection: ConnectionRef = { kind: 'local', cluster: 'c1' };
  const { wrapper } = await show(connection);
  await wrapper.get('[role=spinbutton]').setValue('250');
  await wrapper.get('form').trigger('submit');
  await flushPromises();
  expect(calls.start).toHaveBeenCalledOnce();
  expect(calls.start.mock.lastCall?.[0]).toMatchObject({
    connection,
    plan: { perSecond: 250, readPercent: 50, endpoints: null },
  });
  expect(useWorkload().asking).toBe(false);
});

it('on a remote one it first asks, with the name of the connection and what will be written', async () => {
  const { wrapper } = await show({ kind: 'remote', id: 'r1' });
  await wrapper.get('form').trigger('submit');
  expect(calls.start).not.toHaveBeenCalled();
  const question = wrapper.get('[aria-label="Write to “prod”?"]');
  expect(question.text()).toContain('100 operations a second');
  expect(question.text()).toContain('up to 100 keys of 128 B under quorate-workload/ for up to 10 min');
  await question.findAll('button').at(-1)?.trigger('click');
  await flushPromises();
  expect(calls.start).toHaveBeenCalledOnce();
});

it('the question is withdrawn when another window changes the endpoints', async () => {
  const { wrapper } = await show({ kind: 'remote', id: 'r1' });
  await wrapper.get('form').trigger('submit');
  endpoints.value = ['http://y:2379'];
  await flushPromises();
  expect(wrapper.find('[aria-label="Write to “prod”?"]').exists()).toBe(false);
});

it('a wrong number is told beside its field, and nothing starts', async () => {
  const { wrapper } = await show({ kind: 'local', cluster: 'c1' });
  await wrapper.get('[role=spinbutton]').setValue('100000');
  await wrapper.get('form').trigger('submit');
  expect(wrapper.text()).toContain('Type a whole number from 1 to 2,000.');
  expect(calls.start).not.toHaveBeenCalled();
});

it('the form cannot be edited while its plan is being sent', async () => {
  calls.start.mockReturnValue(new Promise(() => undefined));
  const { wrapper } = await show({ kind: 'local', cluster: 'c1' }, dialogInPlace);
  const editable = () => wrapper.findAll('[role=spinbutton], [role=radio]').filter((each) => !isLocked(each));
  expect(editable()).not.toHaveLength(0);
  await wrapper.get('form').trigger('submit');
  expect(editable()).toHaveLength(0);
});
