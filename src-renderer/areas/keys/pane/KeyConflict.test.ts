import { flushPromises, mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import type { Sender } from '../../../rpc/wire';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import { asTyped } from '../drafts/drafts';
import KeyConflict from './KeyConflict.vue';

vi.mock('../../../connection/ClusterLine.vue', () => ({ default: () => null }));
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
withoutFormats();

const key = Uint8Array.of(0x6b);
function stored(text: string) {
  const value = new TextEncoder().encode(text);
  return { key, value, createRevision: '2', modRevision: '3', version: '2', lease: null };
}

it.each([
  [1000, true],
  [600_000, false],
])('a merge with %d lines is offered: %s', async (lines, canMerge) => {
  const conflict = mount(KeyConflict, {
    props: {
      connection: { kind: 'local', cluster: 'c' },
      draft: asTyped(key, stored('base'), 'text', 'mine'),
      theirs: stored('a\n'.repeat(lines)),
      sender: {} as Sender,
      busy: false,
      error: null,
    },
    shallow: true,
  });
  await flushPromises();
  expect(conflict.getComponent({ name: 'ConflictDialog' }).props('canMerge')).toBe(canMerge);
  conflict.unmount();
});

it('"Show anyway" is busy until the content arrives', async () => {
  fakeEngine.values.decode.mockImplementation(({ value, anySize }) => {
    if (anySize) return new Promise(() => undefined);
    const stopped = value[0] === 0x1f ? ({ format: 'gzip', why: 'unasked' } as const) : null;
    return Promise.resolve({ ...undecoded, stopped });
  });
  const conflict = mount(KeyConflict, {
    props: {
      connection: { kind: 'local', cluster: 'c' },
      draft: asTyped(key, stored('base'), 'text', 'mine'),
      theirs: stored('\u001f'),
      sender: {} as Sender,
      busy: false,
      error: null,
    },
    global: { stubs: { ConflictDialog: { template: '<div><slot /></div>' } } },
  });
  await flushPromises();
  const button = conflict.get('button');
  expect(button.attributes('aria-busy')).toBeUndefined();
  await button.trigger('click');
  expect(button.attributes('aria-busy')).toBe('true');
  conflict.unmount();
});

it('secrets of both sides are hidden until they are asked for, also in the merge', async () => {
  const url = (password: string) => `postgres://ada:${password}@db/shop`;
  fakeEngine.values.decode.mockResolvedValue({ ...undecoded, masked: url('••••••••') });
  const conflict = mount(KeyConflict, {
    props: {
      connection: { kind: 'local', cluster: 'c' },
      draft: asTyped(key, stored(url('hunter1')), 'text', url('hunter2')),
      theirs: stored(url('hunter3')),
      sender: {} as Sender,
      busy: false,
      error: null,
    },
    global: {
      stubs: {
        UiDialog: { template: '<div><slot /><slot name="footer" /></div>' },
        UiDiff: { props: ['before', 'after'], template: '<pre>{{ before }} {{ after }}</pre>' },
      },
    },
  });
  async function press(name: string) {
    await conflict
      .findAll('button')
      .find((each) => each.text() === name)
      ?.trigger('click');
    await vi.dynamicImportSettled();
    await flushPromises();
  }
  await flushPromises();
  expect(conflict.text()).toContain('postgres://ada:');
  expect(conflict.text()).not.toContain('hunter');
  await press('Merge…');
  expect(conflict.text()).toContain('Yours');
  expect(conflict.text()).not.toContain('hunter');
  await press('Show secrets');
  expect(conflict.text()).toMatch(/hunter3.*hunter2/);
  await press('Hide secrets');
  await press('Yours');
  await press('Merge');
  expect(conflict.emitted('merged')).toMatchObject([[{ isHidden: true }]]);
  conflict.unmount();
});
