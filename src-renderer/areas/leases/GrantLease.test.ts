import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { plainDialog } from '../../ui/overlays/plain-dialog.fixture';
import { toasts } from '../../ui/overlays/toast';
import { useGrantForms } from './grant-form';
import GrantLease from './GrantLease.vue';

const keepAlive = vi.hoisted(() => vi.fn());
vi.mock('../../members/held-writes', () => ({ useHeldWrites: () => ({ of: () => null }) }));
vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('./store', () => ({ useLeases: () => ({ keepGrantedAlive: keepAlive }) }));

enableAutoUnmount(afterEach);

it.each([
  [true, { tone: 'ok', text: undefined }],
  [false, { tone: 'warn', text: expect.stringContaining('not keeping it alive') as string }],
])('a grant says whether its renewals have begun: %s', async (haveBegun, toast) => {
  setActivePinia(createPinia());
  const connection = { kind: 'local', cluster: 'c1' } as const;
  Object.assign(useGrantForms().of(JSON.stringify(connection)), { ttl: 60, keep: true });
  fakeEngine.leases.grant.mockResolvedValue({ id: '7b', ttl: 60 });
  keepAlive.mockResolvedValue(haveBegun);
  const dialog = mount(GrantLease, {
    props: { connection, open: true },
    global: { stubs: { UiDialog: plainDialog } },
  });
  await dialog.get('form').trigger('submit');
  await flushPromises();
  expect(toasts.value.at(-1)).toMatchObject(toast);
});
