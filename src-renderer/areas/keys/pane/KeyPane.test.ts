import type { FailureValue } from '@shared/contract/base/failures';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { reactive, shallowRef } from 'vue';
import type { useConnection } from '../../../connection/current';
import type { StorePart } from '../../../connection/store-part.fixture';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { withoutFormats } from '../../../values/decoded.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { sampleCluster, up } from '../../../members/sample';
import { useKeys } from '../view/store';
import KeyMenu from './KeyMenu.vue';
import KeyPane from './KeyPane.vue';

const connection = { kind: 'local', cluster: 'c' } as const;
const shown = reactive<
  StorePart<typeof useConnection, 'ref' | 'name' | 'connections' | 'readOnly' | 'cluster' | 'isRemoved'>
>({
  ref: connection,
  name: 'c',
  connections: [],
  readOnly: false,
  cluster: null,
  isRemoved: () => false,
});
withoutFormats();
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({ useConnection: () => shown }));
vi.mock('../../../members/members', () => ({ useMembers: () => ({ state: null }) }));

const lostQuorum = shallowRef<FailureValue | null>(null);
const readDelay = shallowRef<FailureValue | null>(null);
vi.mock('../../../members/lost-quorum', () => ({
  useLostQuorum: () => lostQuorum,
  useReadDelay: () => readDelay,
}));

const bytes = (text: string) => new TextEncoder().encode(text);
const calls = fakeEngine.keys;
const changes = fakeLive(calls.changes);
const path = bytes('config');

const plainDialog = {
  props: { open: Boolean, title: String },
  emits: ['update:open'],
  template: '<div v-if="open" role="dialog" :aria-label="title"><slot /><slot name="footer" /></div>',
};
const plainEditor = {
  props: ['modelValue', 'label'],
  emits: ['update:modelValue'],
  template:
    '<textarea :value="modelValue" @input="$emit(\'update:modelValue\', $event.target.value)"></textarea>',
};

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  shown.cluster = null;
  lostQuorum.value = readDelay.value = null;
  calls.isAt.mockResolvedValue(true);
});

const fixed = { key: path, createRevision: '2', modRevision: '2', version: '1', lease: null };

function show() {
  return mount(KeyPane, {
    props: { connection, path },
    global: { stubs: { UiDialog: plainDialog, UiCodeEditor: plainEditor, KeyMenu: true } },
  });
}

it('invalid JSON is saved in JSON mode only after a question', async () => {
  calls.get.mockResolvedValue({ current: { ...fixed, value: bytes('{}') }, revision: '2' });
  calls.put.mockResolvedValue({ kind: 'saved', revision: '3' });
  const wrapper = show();
  await flushPromises();
  const press = async (name: string) => {
    await wrapper
      .findAll('button')
      .find((each) => each.text() === name)
      ?.trigger('click');
    await flushPromises();
  };
  await wrapper.get('textarea').setValue('{"a":\n 1,}');
  await press('Save');
  await flushPromises();
  const dialog = wrapper.get('[role="dialog"]');
  expect(dialog.attributes('aria-label')).toBe('This is not valid JSON');
  expect(dialog.text()).toContain('line 2, column 4');
  await press('Keep editing');
  expect(calls.put).not.toHaveBeenCalled();
  expect(wrapper.get('textarea').element.value).toBe('{"a":\n 1,}');
  await press('Save');
  await flushPromises();
  await press('Save anyway');
  expect(calls.put).toHaveBeenCalledOnce();
  expect(calls.put.mock.lastCall?.[0].value).toEqual(bytes('{"a":\n 1,}'));
  await wrapper.get('textarea').setValue('{"a": 1}');
  await press('Save');
  await flushPromises();
  expect(wrapper.find('[role="dialog"]').exists()).toBe(false);
  expect(calls.put).toHaveBeenCalledTimes(2);
});

it('a key whose value is too large to be shown is not said to be gone', async () => {
  calls.get.mockRejectedValue({ code: 'VALUE_TOO_LARGE', data: { mib: 9, limitMib: 8 } });
  const wrapper = show();
  await flushPromises();
  expect(wrapper.text()).toContain('The value has 9 MiB, and Quorate shows at most');
  expect(wrapper.getComponent(KeyMenu).props('exists')).toBe(true);
});

it('typing in formatted JSON edits it in place, and typing it back leaves the stored value as it is', async () => {
  calls.get.mockResolvedValue({ current: { ...fixed, value: bytes('{"a":1}') }, revision: '2' });
  const wrapper = show();
  await flushPromises();
  const editor = wrapper.get('textarea');
  const save = () => wrapper.findAll('button').find((each) => each.text() === 'Save');
  expect(editor.element.value).toBe('{\n  "a": 1\n}');
  expect(wrapper.text()).toContain('stored whitespace differs');

  await editor.setValue('{\n  "a": 12\n}');
  expect(wrapper.get('textarea').element).toBe(editor.element);
  expect(wrapper.text()).toContain('Saving keeps the stored layout.');
  expect(save()?.attributes('disabled')).toBeUndefined();

  await editor.setValue('{\n  "a": 1\n}');
  expect(wrapper.text()).toContain('stored whitespace differs');
  expect(save()?.attributes('disabled')).toBeDefined();
});

it('of a stopped cluster shows the last known value, says so calmly, and reads again once a node serves', async () => {
  calls.get.mockResolvedValue({ current: { ...fixed, value: bytes('blue') }, revision: '2' });
  useKeys();
  const before = show();
  await flushPromises();
  before.unmount();

  shown.cluster = sampleCluster([{ kind: 'stopped' }]);
  calls.get.mockRejectedValue({ code: 'NO_ENDPOINT', data: { endpoints: [], because: [] } });
  const wrapper = show();
  await flushPromises();
  expect(wrapper.get('textarea').element.value).toBe('blue');
  expect(wrapper.text()).toContain('demo is stopped. This is the last known value, from revision 2.');
  expect(wrapper.find('[role="alert"]').exists()).toBe(false);

  calls.get.mockResolvedValue({ current: { ...fixed, value: bytes('red') }, revision: '3' });
  shown.cluster = sampleCluster([up]);
  await flushPromises();
  expect(wrapper.get('textarea').element.value).toBe('red');
  expect(wrapper.text()).not.toContain('is stopped');
});

it('without a quorum leaves it to the tree of keys to say why nothing can be read, and shows what one member has', async () => {
  const failure = { code: 'NO_LEADER', data: { endpoint: 'http://127.0.0.1:2379' } } as const;
  lostQuorum.value = failure;
  calls.get.mockRejectedValue(failure);
  const wrapper = show();
  await flushPromises();
  expect(wrapper.text()).toContain('Its value is read as soon as a member with a leader answers.');
  expect(wrapper.find('[role="alert"]').exists()).toBe(false);

  const endpoint = 'http://127.0.0.1:2381';
  calls.getAtMember.mockResolvedValue({
    current: { ...fixed, value: bytes('old') },
    revision: '7',
    endpoint,
  });
  await wrapper
    .findAll('button')
    .find((each) => each.text() === 'Read it from one member')
    ?.trigger('click');
  await flushPromises();
  expect(wrapper.text()).toContain(`As ${endpoint} has it, at revision 7.`);
  expect(wrapper.get('textarea').element.value).toBe('old');
});

it('says that it waits for the cluster once the members are known not to answer', async () => {
  calls.get.mockReturnValue(new Promise(() => undefined));
  const wrapper = show();
  await flushPromises();
  expect(wrapper.get('[role="status"]').text()).toBe('Loading the key…');

  readDelay.value = { code: 'NO_LEADER', data: { endpoint: 'http://127.0.0.1:2379' } };
  await flushPromises();
  expect(wrapper.get('[role="status"]').text()).toBe('Waiting for the cluster to answer…');
});

it('of a stopped cluster whose key was never read says that, and nothing of its endpoints', async () => {
  shown.cluster = sampleCluster([{ kind: 'stopped' }]);
  calls.get.mockRejectedValue({ code: 'NO_ENDPOINT', data: { endpoints: [], because: [] } });
  const wrapper = show();
  await flushPromises();
  expect(wrapper.text()).toContain('demo is stopped. Start it to read this key.');
  expect(wrapper.find('[role="alert"]').exists()).toBe(false);
});

it.each([
  ['names the lease that ended', 'LEASE_NOT_FOUND', 'Its lease 694d has ended. Your edit is kept.'],
  ['blames no lease that may still be there', 'NO_ENDPOINT', 'Your edit is kept.'],
])('when a leased key goes during an edit %s', async (_what, code, text) => {
  const lease = '694d';
  calls.get.mockResolvedValue({ current: { ...fixed, lease, value: bytes('blue') }, revision: '2' });
  fakeEngine.leases.countKeys.mockRejectedValue({ code, data: { lease, endpoints: [], because: [] } });
  const wrapper = show();
  await flushPromises();
  changes.send(null);
  await wrapper.get('textarea').setValue('green');
  calls.get.mockResolvedValue({ current: null, revision: '3' });
  changes.send({ kind: 'deleted', revision: '3' });
  await flushPromises();
  expect(wrapper.text()).toContain('This key was deleted while you were editing it');
  expect(wrapper.text()).toContain(`${text} Saving it creates the key again, without a lease.`);
  expect(wrapper.text()).toContain('none (was 000000000000694d)');
});
