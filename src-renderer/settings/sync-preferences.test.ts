import { flushPromises } from '@vue/test-utils';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { effectScope } from 'vue';
import { fakeEngine, fakeTransportState } from '../rpc/fake-engine.fixture';
import { fakeLive } from '../rpc/fake-live.fixture';
import { preferences } from './preferences';
import { syncPreferences } from './sync-preferences';

vi.mock('../rpc/engine', async () => (await import('../rpc/fake-engine.fixture')).engineModule);

const { set, watch } = fakeEngine.settings.preferences;
const inEngine = fakeLive(watch);
beforeEach(() => void set.mockResolvedValue(undefined));

function start(): Promise<void> | undefined {
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  return scope.run(syncPreferences);
}

it('the window starts with the preferences of the engine, and follows other windows', async () => {
  inEngine.send({ width: '400' });
  await start();
  expect(preferences.get('width')).toBe('400');
  inEngine.send({ width: '500' });
  await expect.poll(() => preferences.get('width')).toBe('500');
});

it('the window starts when the engine cannot be reached', async () => {
  const loaded = start();
  fakeTransportState.value = 'lost';
  await loaded;
  expect(preferences.get('width')).toBeNull();
});

it('a change applies at once, and is saved when the engine is back', async () => {
  inEngine.send({ width: '400', dock: 'open' });
  await start();
  fakeTransportState.value = 'lost';
  preferences.set('width', '500');
  preferences.set('dock', null);
  await flushPromises();
  expect([preferences.get('width'), preferences.get('dock')]).toEqual(['500', null]);
  fakeTransportState.value = 'open';
  await flushPromises();
  expect(set.mock.calls).toEqual([[{ name: 'width', value: '500' }], [{ name: 'dock', value: null }]]);
  expect([preferences.get('width'), preferences.get('dock')]).toEqual(['500', null]);
});

it('what an earlier version left in the browser moves to the engine, but not the session’s key', async () => {
  localStorage.setItem('quorate.dock', 'open 300');
  localStorage.setItem('quorate.keys.width', '250');
  localStorage.setItem('quorate.key', 'secret');
  inEngine.send({ 'quorate.keys.width': '400' });
  await start();
  await flushPromises();
  expect(set.mock.calls).toEqual([[{ name: 'quorate.dock', value: 'open 300' }]]);
  expect(preferences.get('quorate.keys.width')).toBe('400');
  expect(Object.keys(localStorage)).toEqual(['quorate.key']);
});
