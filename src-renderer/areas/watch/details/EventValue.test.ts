import type { WatchEvent } from '@shared/contract/watch';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import type { copyText } from '../../../ui/clipboard';
import { toasts } from '../../../ui/overlays/toast';
import { withoutFormats } from '../../../values/decoded.fixture';
import EventValue from './EventValue.vue';

const clipboard = vi.hoisted(() => vi.fn<typeof copyText>());
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../../ui/clipboard', () => ({ copyText: clipboard }));
enableAutoUnmount(afterEach);
withoutFormats();

it('a binary value is copied as hex, as in Keys, and the toast says so', async () => {
  setActivePinia(createPinia());
  clipboard.mockResolvedValue(true);
  const event: WatchEvent = {
    seq: 1,
    at: '2026-11-23T10:00:00.000Z',
    revision: '2',
    change: 'created',
    key: Uint8Array.of(97),
    value: Uint8Array.of(0xff),
    createRevision: '2',
    version: '1',
    lease: null,
    previous: null,
  };
  const wrapper = mount(EventValue, {
    props: { connection: { kind: 'local', cluster: 'a' }, event, withPrevious: false },
    global: { stubs: { UiCodeEditor: true } },
  });
  await wrapper.get('[aria-label="Copy value"]').trigger('click');
  await flushPromises();
  expect(clipboard.mock.calls).toEqual([['ff']]);
  expect(toasts.value.at(-1)?.title).toBe('Value copied as hex');
});
