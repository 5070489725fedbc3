import { flushPromises, mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import type { Sender } from '../../../rpc/wire';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import { asTyped } from '../drafts/drafts';
import KeyConflict from './KeyConflict.vue';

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
  const { decode } = fakeEngine.values;
  decode.mockResolvedValueOnce({ ...undecoded, stopped: { format: 'gzip', why: 'unasked' } });
  decode.mockReturnValueOnce(new Promise(() => undefined));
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
