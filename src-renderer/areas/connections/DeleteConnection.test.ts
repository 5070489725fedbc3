import type { RemoteConnection } from '@shared/contract/connections';
import type { LeasesStatus } from '@shared/contract/leases';
import { enableAutoUnmount, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import DeleteConnection from './DeleteConnection.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);

fakeLive(fakeEngine.jobs.watch);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);

fakeLive(fakeEngine.connections.watch);
const leases = fakeLive(fakeEngine.leases.status);
enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
});

const connection: RemoteConnection = {
  id: 'r1',
  name: 'demo',
  colour: 'teal',
  endpoints: ['http://a:1'],
  user: null,
  tls: { ca: null, certificate: null, key: null, serverName: null, skipVerify: false },
  roundTripMs: 2000,
  hasPassword: false,
};
const AT = '2026-11-23T15:00:00.000Z';
const [kept, ended]: LeasesStatus['keepAlives'] = [
  { id: '0000000000000001', state: { kind: 'kept', renewedAt: AT } },
  {
    id: '0000000000000002',
    state: { kind: 'ended', at: AT, failure: { code: 'LEASE_NOT_FOUND', data: { lease: '2' } } },
  },
];

function textWith(keepAlives: LeasesStatus['keepAlives']): string {
  leases.state.value = {
    phase: { kind: 'live' },
    count: keepAlives.length,
    keepAlives,
    unread: 0,
    newLeaderAt: null,
    ranOut: [],
  };
  const UiDialog = { template: '<div><slot /><slot name="footer" /></div>' };
  return mount(DeleteConnection, {
    props: { open: true, connection },
    global: { stubs: { UiDialog } },
  }).text();
}

it('says which leases end with the connection, since their keys are deleted then', () => {
  expect(textWith([kept, ended].flatMap((each) => each ?? []))).toContain('Quorate keeps 1 lease alive here');
});

it('says nothing of leases where it keeps none alive', () => {
  expect(textWith(ended ? [ended] : [])).not.toContain('lease');
});

it('says that terminals keep their access', () => {
  expect(textWith([])).toContain('its terminals keep their access until you close them');
});
