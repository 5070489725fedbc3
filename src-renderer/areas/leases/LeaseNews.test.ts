import { mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { expect, it, vi } from 'vitest';
import { nextTick } from 'vue';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import LeaseNews from './LeaseNews.vue';

const connection = vi.hoisted(() => ({ kind: 'local', cluster: 'c1' }) as const);
const { state: status } = fakeLive(fakeEngine.leases.status);
fakeLive(fakeEngine.members.watch);
fakeLive(fakeEngine.jobs.watch);

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../connection/current', () => ({ useConnection: () => ({ ref: connection, ready: true }) }));

/** `clock` is the local time of day. */
async function noticeLeader(clock: string): Promise<void> {
  const newLeaderAt = new Date(`2026-11-23T${clock}`).toISOString();
  status.value = { phase: { kind: 'live' }, count: 1, keepAlives: [], unread: 0, ranOut: [], newLeaderAt };
  await nextTick();
}

it('says when each new leader was noticed, until the user dismisses that', async () => {
  const view = mount(LeaseNews, { props: { connection }, global: { plugins: [createPinia()] } });
  await noticeLeader('10:00:05');
  expect(view.text()).toContain('because a leader was elected (noticed at 10:00:05)');
  await view.get('button').trigger('click');
  expect(view.text()).toBe('');
  await noticeLeader('10:02:00');
  expect(view.text()).toContain('(noticed at 10:02:00)');
});
