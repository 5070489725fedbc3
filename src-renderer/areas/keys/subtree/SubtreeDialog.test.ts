import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { useSubtreeEdit } from './subtree-edit';
import SubtreeDialog from './SubtreeDialog.vue';

vi.mock('../../../connection/ClusterLine.vue', () => ({ default: () => null }));
vi.mock('../../../connection/UnlockButton.vue', () => ({ default: () => null }));
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);

const bytes = (text: string) => new TextEncoder().encode(text);
const stubs = {
  UiDialog: { template: '<div><slot /><slot name="footer" /></div>' },
  UiCodeEditor: {
    props: ['modelValue'],
    methods: { focus: vi.fn() },
    template: '<textarea :value="modelValue" />',
  },
  KubernetesWarning: true,
  WriteCancel: true,
};

it('is read-only while an earlier save waits, and then shows what was saved', async () => {
  setActivePinia(createPinia());
  const { readSubtree, writeSubtree } = fakeEngine.keys;
  const key = { key: bytes('f/a'), createRevision: '2', modRevision: '2', version: '1', lease: null };
  for (const value of ['old', 'new']) readSubtree.mockResolvedValueOnce([{ ...key, value: bytes(value) }]);
  let finish = (): void => undefined;
  writeSubtree.mockReturnValue(new Promise((resolve) => (finish = () => resolve({ saved: true }))));
  const props = {
    open: true,
    connection: { kind: 'local', cluster: 'c' },
    prefix: bytes('f/'),
    delimiters: [],
  } as const;
  const earlier = useSubtreeEdit(props.connection, props.prefix, '/');
  await earlier.restart();
  earlier.text.value = 'a: new';
  earlier.startReview();
  if (earlier.review.value) void earlier.save(earlier.review.value, { context: {} });

  const dialog = mount(SubtreeDialog, { props, global: { stubs } });
  expect(dialog.get('textarea').attributes()).toHaveProperty('readonly');
  expect(dialog.findAll('button:not([disabled])').map((button) => button.text())).toEqual(['Discard edits']);
  finish();
  await flushPromises();
  expect(dialog.get('textarea').element.value).toBe('a: new\n');
  expect(dialog.get('textarea').attributes()).not.toHaveProperty('readonly');
});
