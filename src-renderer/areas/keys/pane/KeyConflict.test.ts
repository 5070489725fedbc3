import { flushPromises, mount } from '@vue/test-utils';
import { expect, it, vi } from 'vitest';
import type { Sender } from '../../../rpc/wire';
import { withoutFormats } from '../../../values/decoded.fixture';
import { asTyped } from '../state/drafts';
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
