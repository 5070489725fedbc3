import { enableAutoUnmount, mount } from '@vue/test-utils';
import { createPinia, disposePinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { nextTick } from 'vue';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { fakeLive } from '../rpc/fake-live.fixture';
import { newSender, THIS_WINDOW } from '../rpc/wire';
import { useHeldWrites } from './held-writes';
import WriteCancel from './WriteCancel.vue';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);
vi.mock('../rpc/live', async () => (await import('../rpc/fake-live.fixture')).liveModule);
vi.mock('../connection/current', () => ({ useConnection: () => ({ connections: [] }) }));

const connection = { kind: 'remote', id: 'not-shown' } as const;
const held = fakeLive(fakeEngine.members.held);
const others = { job: null, window: 'another window/1' };

/** Takes the sender of each waiting write by its ID. */
async function hold(senders: Record<string, string | null | undefined>): Promise<void> {
  const writes = Object.entries(senders).map(([id, sender = null]) => ({ id, sender }));
  held.state.value = [{ connection, writes }];
  await nextTick();
}

enableAutoUnmount(afterEach);
beforeEach(() => {
  const pinia = setActivePinia(createPinia());
  return () => disposePinia(pinia);
});

test('a dialog takes back only its own held write, and says what closing does to one that was sent', async () => {
  fakeEngine.members.cancelHeld.mockResolvedValue();
  const sender = newSender();
  const wrapper = mount(WriteCancel, { props: { sender, sent: false } });
  expect(wrapper.text()).toBe('Cancel');
  await wrapper.get('button').trigger('click');
  expect(wrapper.emitted('leave')).toHaveLength(1);

  await wrapper.setProps({ sent: true });
  await hold({ ...others, dialog: newSender().context.sender });
  expect(wrapper.text()).toContain('Already started');
  expect(wrapper.get('button').text()).toBe('Close');

  await hold({ ...others, own: sender.context.sender });
  expect(wrapper.text()).toContain(
    'Waiting for a leader: nothing was sent yet. If you close this, it keeps waiting.',
  );
  await wrapper.get('button').trigger('click');
  expect(fakeEngine.members.cancelHeld).toHaveBeenCalledExactlyOnceWith({ connection, ids: ['own'] });
  expect(wrapper.emitted('leave')).toHaveLength(1);
});

test('a reload asks first only while a write of this window is held, with or without a dialog', async () => {
  useHeldWrites();
  const asks = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));
  await hold(others);
  expect(asks()).toBe(false);
  for (const own of [THIS_WINDOW, newSender().context.sender]) {
    await hold({ own });
    expect(asks()).toBe(true);
  }
});

test('a reopened dialog says that an earlier change of this window still waits', async () => {
  const wrapper = mount(WriteCancel, { props: { sender: newSender(), sent: false } });
  await hold({ ...others, earlier: newSender().context.sender });
  expect(wrapper.text()).toContain('An earlier change is still waiting for a leader.');
  expect(wrapper.get('button').text()).toBe('Close');
  await hold(others);
  expect(wrapper.text()).toBe('Cancel');
});
