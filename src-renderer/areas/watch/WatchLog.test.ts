import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia } from 'pinia';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { fakeEngine } from '../../rpc/fake-engine.fixture';
import { fakeList } from '../../rpc/fake-list.fixture';
import { fakeLive } from '../../rpc/fake-live.fixture';
import { watchOf } from './watch.fixture';
import WatchLog from './WatchLog.vue';

vi.mock('../../rpc/engine', async () => (await import('../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../rpc/live', async () => (await import('../../rpc/fake-live.fixture')).liveModule);
vi.mock('../../rpc/list', async () => (await import('../../rpc/fake-list.fixture')).listModule);
vi.mock('../../connection/current', () => ({ useConnection: () => ({ ref: null, cluster: null }) }));
const { known } = fakeList(fakeEngine.watch.log);
fakeLive(fakeEngine.watch.alerts);
fakeLive(fakeEngine.settings.watch);
enableAutoUnmount(afterEach);

it('counts no rows before the engine has told how many there are', async () => {
  known.value = false;
  const log = mount(WatchLog, { props: { info: watchOf('a') }, global: { plugins: [createPinia()] } });
  await flushPromises();
  expect(log.text()).not.toContain('0 rows');
  known.value = true;
  await flushPromises();
  expect(log.text()).toContain('0 rows');
});

it('says why a watch is interrupted once that lasts longer than a failover', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const failure = { code: 'NO_LEADER', data: { endpoint: 'http://x' } } as const;
  const info = watchOf('a', { phase: { kind: 'resuming', since: '2026-11-23T10:00:00.000Z', failure } });
  const log = mount(WatchLog, { props: { info }, global: { plugins: [createPinia()] } });
  await vi.advanceTimersByTimeAsync(3000);
  expect(log.text()).not.toContain('knows of no leader');
  // A server may accept each new watch, and then end it at once.
  await log.setProps({ info: watchOf('a') });
  await log.setProps({ info });
  await vi.advanceTimersByTimeAsync(3000);
  expect(log.text()).toContain('knows of no leader');
  await log.setProps({ info: watchOf('a') });
  await vi.advanceTimersByTimeAsync(500);
  expect(log.text()).not.toContain('knows of no leader');
});
