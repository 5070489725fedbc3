import type { WatchEvent } from '@shared/contract/watch';
import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import type { copyText } from '../../../ui/clipboard';
import { toasts } from '../../../ui/overlays/toast';
import { undecoded, withoutFormats } from '../../../values/decoded.fixture';
import EventValue from './EventValue.vue';

const clipboard = vi.hoisted(() => vi.fn<typeof copyText>());
vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../../ui/clipboard', () => ({ copyText: clipboard }));
enableAutoUnmount(afterEach);
withoutFormats();

async function copy(): Promise<void> {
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
}

it('a compressed value is copied as its content, which is what the editor of its key takes', async () => {
  const content = new TextEncoder().encode('{"a":1}');
  fakeEngine.values.decode.mockResolvedValue({ ...undecoded, steps: ['gzip'], content });
  await copy();
  expect(clipboard).toHaveBeenLastCalledWith('{"a":1}');
});

it('a binary value is copied as hex, as in Keys, and the toast says so', async () => {
  await copy();
  expect(clipboard).toHaveBeenLastCalledWith('ff');
  expect(toasts.value.at(-1)?.title).toBe('Value copied as hex');
});
