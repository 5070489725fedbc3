import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ref } from 'vue';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import ShowAsMenu from '../value/ShowAsMenu.vue';
import ValueFiles from '../value/ValueFiles.vue';
import KeyPane from './KeyPane.vue';

const connection = { kind: 'local', cluster: 'c' } as const;
withoutFormats();
vi.mock('../../../connection/ClusterLine.vue', () => ({ default: () => null }));
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../connection/current', () => ({
  useConnection: () => ({ ref: connection, connections: [], readOnly: false, isRemoved: () => false }),
}));
vi.mock('../../../members/members', () => ({ useMembers: () => ({ state: null }) }));
vi.mock('../../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));
vi.mock('../../../members/lost-quorum', () => ({
  useLostQuorum: () => ref(null),
  useReadDelay: () => ref(null),
}));

const bytes = (text: string) => new TextEncoder().encode(text);
const { keys, values } = fakeEngine;
fakeLive(keys.changes);
const key = bytes('config');
const stored = (text: string, modRevision = '2') => ({
  key,
  value: bytes(text),
  createRevision: '2',
  modRevision,
  version: '1',
  lease: null,
});
const stubs = {
  KeyMenu: true,
  UiDiff: true,
  UiDialog: {
    props: { open: Boolean },
    template: '<div v-if="open" role="dialog"><slot /><slot name="footer" /></div>',
  },
  UiCodeEditor: {
    props: ['modelValue'],
    emits: ['update:modelValue'],
    methods: { focus: () => undefined },
    template: '<textarea :value="modelValue" @input="$emit(\'update:modelValue\', $event.target.value)" />',
  },
};

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  keys.isAt.mockResolvedValue(true);
  keys.put.mockResolvedValue({ kind: 'saved', revision: '9' });
});

async function open(text: string) {
  keys.get.mockResolvedValue({ current: stored(text), revision: '2' });
  const pane = mount(KeyPane, { props: { connection, path: key }, global: { stubs } });
  await flushPromises();
  const shown = () => pane.get('textarea').element.value;
  async function press(...names: string[]) {
    for (const name of names) {
      const button = await vi.waitUntil(() =>
        pane.findAll('button').findLast((each) => each.text() === name),
      );
      await button.trigger('click');
      await flushPromises();
    }
  }
  async function load(value: Uint8Array) {
    pane.getComponent(ValueFiles).vm.$emit('load', value, stored(text));
    await flushPromises();
  }
  const replace = (part: string, by: string) => pane.get('textarea').setValue(shown().replace(part, by));
  return { pane, shown, press, replace, load };
}
const saved = () => keys.put.mock.lastCall?.[0].value;

function decodesTo(format: 'gzip' | 'base64', content: string): void {
  values.decode.mockResolvedValue({ ...undecoded, steps: [format], content: bytes(content) });
  values.obstacle.mockResolvedValue(null);
}

it('each save of compact JSON keeps it compact', async () => {
  const { press, replace } = await open('{"a":1,"b":2}');
  await replace('1', '7');
  await press('Save');
  expect(saved()).toEqual(bytes('{"a":7,"b":2}'));
  await replace('2', '8');
  await press('Save');
  expect(saved()).toEqual(bytes('{"a":7,"b":8}'));
});

it('"Format" stores the text as it is shown, also in the middle of an edit', async () => {
  const { press, replace } = await open('{"a":1}');
  await replace('1', '7');
  await press('Format', 'Save');
  expect(saved()).toEqual(bytes('{\n  "a": 7\n}'));
});

it('JSON inside gzip keeps its layout', async () => {
  decodesTo('gzip', '{"a":1}');
  values.encode.mockResolvedValue({ value: bytes('packed') });
  const { press, replace } = await open('\u001f');
  await replace('1', '7');
  await press('Save');
  expect(values.encode.mock.lastCall?.[0].content).toEqual(bytes('{"a":7}'));
});

it('an uncertain variant of base64 is asked for before the save', async () => {
  decodesTo('base64', 'abc');
  values.encode.mockResolvedValue({
    options: [
      { variants: ['standard'], value: bytes('YQ==') },
      { variants: ['standardUnpadded'], value: bytes('YQ') },
    ],
  });
  const { press, replace } = await open('YWJj');
  await replace('abc', 'a');
  await press('Save', 'Keep editing');
  expect(keys.put).not.toHaveBeenCalled();
  await press('Save', 'Save as base64, without padding');
  expect(saved()).toEqual(bytes('YQ'));
});

it('a field is saved twice only after a question', async () => {
  const { pane, press, replace } = await open('{"a":1,"b":2}');
  await replace('"b"', '"a"');
  await press('Save');
  expect(pane.get('[role="dialog"]').text()).toContain('The name “a” appears twice');
  expect(keys.put).not.toHaveBeenCalled();
});

it('a merge keeps both fields and the stored layout', async () => {
  const { press, replace } = await open('{"replicas":1,"image":"a"}');
  await replace('1', '3');
  keys.put.mockResolvedValueOnce({ kind: 'conflict', current: stored('{"replicas":1,"image":"b"}', '3') });
  await press('Save', 'Merge…');
  await vi.dynamicImportSettled();
  await press('Merge', 'Save');
  expect(saved()).toEqual(bytes('{"replicas":3,"image":"b"}'));
});

it('"Take theirs" can be undone', async () => {
  const { press, replace, shown } = await open('base');
  await replace('base', 'mine');
  keys.put.mockResolvedValueOnce({ kind: 'conflict', current: stored('theirs', '3') });
  await press('Save', 'Take theirs');
  expect(shown()).toBe('theirs');
  await press('Undo');
  expect(shown()).toBe('mine');
});

it('a loaded file in UTF-16 is readable, and is saved byte for byte', async () => {
  const { load, press, shown } = await open('old');
  const file = Uint8Array.of(0xff, 0xfe, 0xfc, 0, 0x0d, 0);
  await load(file);
  expect(shown()).toContain('ü');
  await press('Save');
  expect(saved()).toEqual(file);
});

it('"Show as" reads a loaded file as Latin-1, and it is saved byte for byte', async () => {
  const { pane, load, press, shown } = await open('old');
  const file = Uint8Array.of(0x52, 0x65, 0x6e, 0xe9);
  await load(file);
  const items = pane.getComponent(ShowAsMenu).props('items');
  for (const item of items) if (item.kind === 'check' && item.label === 'Latin-1') item.run();
  await flushPromises();
  expect(shown()).toBe('René');
  await press('Save');
  expect(saved()).toEqual(file);
});
