import type { LeaseRow } from '@shared/contract/leases';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { useConnection } from '../../connection/current';
import type { StorePart } from '../../connection/store-part.fixture';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { asConfirmed } from '../../rpc/wire';
import { dialogInPlace, isLocked } from '../../ui/overlays/real-dialog.fixture';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import GrantLease from './GrantLease.vue';
import LeaseField from './LeaseField.vue';

const calls = fakeEngine.leases;
fakeLive(calls.status);
fakeLive(fakeEngine.members.watch);
const { state: named } = fakeLive(calls.lease);
const { rows, asked } = fakeList(calls);
const shown: StorePart<typeof useConnection, 'ref'> = { ref: { kind: 'local', cluster: 'c1' } };

vi.mock('../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../rpc/list', async () => (await import('../../rpc/fake-list.fixture')).listModule);
vi.mock('../../connection/current', () => ({ useConnection: () => shown }));

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance', 'Date'] });
  calls.look.mockResolvedValue();
  rows.value = [lease('694da209a43e8603', 3_605_000, 'denied'), lease('7b', 42_300, 3)];
});
afterEach(() => vi.useRealTimers());

function lease(id: string, remainingMs: number, keys: LeaseRow['keys']): LeaseRow {
  return {
    id,
    life: { grantedTtl: 7200, remainingMs },
    at: Date.now(),
    keys,
    firstKey: null,
    keepAlive: null,
  };
}

function show(text = '') {
  const wrapper = mount(LeaseField, {
    attachTo: document.body,
    props: {
      modelValue: text,
      'onUpdate:modelValue': (now: string) => void wrapper.setProps({ modelValue: now }),
    },
    global: { stubs: { UiDialog: plainDialog } },
  });
  const input = wrapper.get<HTMLInputElement>('[role=combobox]');
  const options = () => [...document.querySelectorAll<HTMLElement>('[role=option]')];
  const choose = async (name: string) => {
    options()
      .find((each) => each.textContent.includes(name))
      ?.click();
    await flushPromises();
  };
  return { wrapper, input, options, choose };
}

it('lists the leases with the time left and their keys, and takes the chosen one', async () => {
  const { input, options, choose } = show();
  expect(asked()).toBeNull();
  await input.trigger('click');
  await flushPromises();
  expect(options().map((each) => each.textContent.trim())).toEqual([
    'No lease',
    '694da209a43e86031 h left',
    '000000000000007b42 s left, 3 keys',
    'Grant new lease…',
  ]);
  await choose('7b');
  expect(input.element.value).toBe('000000000000007b');
  await input.trigger('click');
  await flushPromises();
  await choose('No lease');
  expect(input.element.value).toBe('');
});

it('asks for the leases with the digits that are typed, and shows how long the typed one has left', async () => {
  const { wrapper, input } = show();
  named.value = { kind: 'here', row: lease('7b', 42_300, 3) };
  await input.setValue('7b');
  await flushPromises();
  expect(asked()).toMatchObject({ search: '7b' });
  expect(wrapper.text()).toContain('42 s left');
});

it('grants a new lease, and takes it', async () => {
  calls.grant.mockResolvedValue({ id: 'abc', ttl: 60 });
  const { wrapper, input, choose } = show();
  await input.trigger('click');
  await flushPromises();
  await choose('Grant new lease…');
  await wrapper.get('[role=dialog] form').trigger('submit');
  await flushPromises();
  expect(calls.grant).toHaveBeenCalledTimes(1);
  expect(input.element.value).toBe('0000000000000abc');
});

it('keeps a lease alive where it was granted, even if another connection is shown by then', async () => {
  const connection = { kind: 'remote', id: 'left' } as const;
  calls.keepAlive.mockResolvedValue();
  let finish = (): void => undefined;
  calls.grant.mockReturnValue(new Promise((resolve) => (finish = () => resolve({ id: '7b', ttl: 60 }))));
  const view = mount(GrantLease, {
    attachTo: document.body,
    props: { open: true, connection },
    global: { stubs: dialogInPlace },
  });
  await view.get('[role=switch]').trigger('click');
  await view.get('form').trigger('submit');
  const wasLocked = view.findAll('input').every(isLocked);
  view.unmount();
  finish();
  await flushPromises();
  expect(calls.keepAlive).toHaveBeenCalledExactlyOnceWith({ connection, id: '7b' }, asConfirmed());
  expect(wasLocked).toBe(true);
});
