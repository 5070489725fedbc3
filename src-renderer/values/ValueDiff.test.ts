import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, expect, test, vi } from 'vitest';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import UiCodeEditor from '../ui/UiCodeEditor.vue';
import UiDiff from '../ui/UiDiff.vue';
import { undecoded, withoutFormats } from './decoded.fixture';
import type { Side } from './decoded-side';
import ValueDiff from './ValueDiff.vue';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);
withoutFormats();

const bytes = (text: string) => new TextEncoder().encode(text);
const side = (value: string): Side => ({ key: bytes('/a'), value: bytes(value) });

async function diff(before: Side | null, after: Side | null) {
  const wrapper = mount(ValueDiff, {
    props: {
      connection: { kind: 'local', cluster: 'c1' },
      before,
      after,
      beforeLabel: 'Now',
      afterLabel: 'After',
    },
    global: { stubs: { UiDiff: true, UiCodeEditor: true } },
  });
  await flushPromises();
  return wrapper;
}

test('JSON is compared formatted, unless only its whitespace differs', async () => {
  const changed = await diff(side('{"a":1}'), side('{"a":2}'));
  expect(changed.getComponent(UiDiff).props()).toMatchObject({ after: '{\n  "a": 2\n}', language: 'json' });
  const spaced = await diff(side('{"a":1}'), side('{"a": 1}'));
  expect(spaced.getComponent(UiDiff).props()).toMatchObject({ before: '{"a":1}', after: '{"a": 1}' });
});

test('secrets are hidden until the user asks, and again for the next value', async () => {
  fakeEngine.values.decode.mockResolvedValue({ ...undecoded, masked: '***' });
  const wrapper = await diff(side('old secret'), side('new secret'));
  expect(wrapper.html()).not.toMatch(/old secret|new secret/);
  await wrapper.get('button').trigger('click');
  expect(wrapper.getComponent(UiDiff).props()).toMatchObject({ before: 'old secret', after: 'new secret' });
  await wrapper.setProps({ after: side('next secret') });
  await flushPromises();
  expect(wrapper.html()).not.toMatch(/old secret|next secret/);
});

test('a value that is secret by another name stays hidden', async () => {
  const wrapper = await diff(null, { ...side('hunter2'), masked: '***' });
  expect(wrapper.getComponent(UiCodeEditor).props('modelValue')).toBe('***');
});
