import { flushPromises } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import { fakeLive } from '../rpc/fake-live.fixture';
import { toasts } from '../ui/overlays/toast';
import { useRemotes } from './remotes';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);

const feed = fakeLive(fakeEngine.connections.watch);

async function tell(secretsKept: boolean): Promise<void> {
  feed.send({ connections: [], secretsKept, problem: null });
  await flushPromises();
}

it('the user is told when the secret store turns out to be missing, but not when that was known from the start', async () => {
  useRemotes(createPinia());
  await tell(false);
  expect(toasts.value).toEqual([]);
  await tell(true);
  await tell(false);
  expect(toasts.value).toMatchObject([{ title: 'The system’s secret store is not available' }]);
});
