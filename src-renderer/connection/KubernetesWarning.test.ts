import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../rpc/fake-engine.fixture';
import KubernetesWarning from './KubernetesWarning.vue';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);
enableAutoUnmount(afterEach);

async function warning(): Promise<string> {
  const shown = mount(KubernetesWarning, { props: { connection: { kind: 'remote', id: 'unchecked' } } });
  await flushPromises();
  return shown.text();
}

it('says when the store could not be checked, and checks again in the next dialog', async () => {
  fakeEngine.keys.contents.store.mockRejectedValueOnce(new Error('no leader'));
  expect(await warning()).toContain('could not check');
  fakeEngine.keys.contents.store.mockResolvedValue('kubernetes');
  expect(await warning()).toContain('This is a Kubernetes store');
});
