import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import KeyInput from '../../../connection/KeyInput.vue';
import { fakeEngine } from '../../../rpc/fake-engine.fixture';
import { fakeLive } from '../../../rpc/fake-live.fixture';
import { useSearches } from './queries/search';
import GoToKey from './GoToKey.vue';
import { drawnPartsOf, hitCell } from './words';

vi.mock('../../../rpc/engine', async () => (await import('../../../rpc/fake-engine.fixture')).engineModule);
vi.mock('../../../rpc/live', async () => (await import('../../../rpc/fake-live.fixture')).liveModule);

fakeLive(fakeEngine.local.watch);
fakeLive(fakeEngine.connections.watch);
fakeLive(fakeEngine.keys.status);
const { state: completions } = fakeLive(fakeEngine.keys.search.complete);

const TEXT = `/${'a\u0628'.repeat(1300)}/end`;
const key = new TextEncoder().encode(TEXT);
const connection = { kind: 'remote', id: 'r' } as const;
const DRAWN = /^….{150,250}\/end$/;
const option = () => document.querySelector('[role=option] bdi')?.textContent.trim();

enableAutoUnmount(afterEach);
beforeEach(() => {
  setActivePinia(createPinia());
  Element.prototype.scrollIntoView = vi.fn();
});

it('"Go to key" draws only the end of a long key', async () => {
  useSearches().isGoingTo = true;
  mount(GoToKey, { props: { connection, selection: { kind: 'key', path: key } } });
  await flushPromises();
  expect(option()).toMatch(DRAWN);
});

it('a completion draws only the end of a long key', async () => {
  completions.value = { paths: [{ path: key, keys: null }], more: false };
  await mount(KeyInput, { props: { connection, modelValue: '' } })
    .get('input')
    .setValue('/');
  await flushPromises();
  expect(option()).toMatch(DRAWN);
});

it('a hit draws only the end of a long key, and copies all of it', () => {
  const hit = { key, inKey: { from: 0, to: 1 }, inValue: null, stored: null };
  expect(drawnPartsOf(hit, 'key').after).toMatch(DRAWN);
  expect(hitCell(hit, 'key').text).toBe(TEXT);
});
