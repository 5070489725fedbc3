import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import LeasedCount from './LeasedCount.vue';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);

const { peekLeased, countLeased } = fakeEngine.keys.contents;
const show = () =>
  mount(LeasedCount, {
    props: { connection: { kind: 'local', cluster: 'c' }, path: Uint8Array.of(47), keys: 40 },
  });

it('a folder with large values is counted only on request', async () => {
  peekLeased.mockResolvedValue(null);
  countLeased.mockResolvedValue(3);
  const wrapper = show();
  await flushPromises();
  expect(countLeased).not.toHaveBeenCalled();
  await wrapper.get('button').trigger('click');
  await flushPromises();
  expect(wrapper.text()).toBe('3 with a lease');
});

it('a count that nobody asked for gives up on a slow link', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  peekLeased.mockImplementation(
    (_folder, options) =>
      new Promise((_resolve, reject) =>
        options?.signal?.addEventListener('abort', () => reject(new Error('aborted'))),
      ),
  );
  const wrapper = show();
  expect(wrapper.text()).toBe('');
  await vi.advanceTimersByTimeAsync(5000);
  expect(wrapper.text()).toBe('Count leased keys');
});
