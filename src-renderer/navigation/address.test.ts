import { flushPromises, mount } from '@vue/test-utils';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { createPinia } from 'pinia';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { defineComponent, effectScope, type EffectScope, onScopeDispose, reactive, ref } from 'vue';
import type { useConnection } from '../connection/current';
import type { StorePart } from '../connection/store-part.fixture';
import { type Area, areasKey } from './area';
import { openPlace } from './open-place';
import { providePlaceParts } from './place-parts';
import { openArea, shownArea } from './shown-area';
import { followAddress } from './address';

const one: ConnectionRef = { kind: 'local', cluster: 'one' };
const other: ConnectionRef = { kind: 'remote', id: 'other' };
const current = reactive<StorePart<typeof useConnection, 'ref' | 'ready' | 'select'>>({
  ref: null,
  ready: false,
  select: (to) => {
    const isKnown = to.kind === 'remote' ? to.id !== 'gone' : to.cluster !== 'gone';
    if (current.ready && isKnown) current.ref = to;
  },
});
vi.mock('../connection/current', () => ({ useConnection: () => current }));

const view = { place: 'rail', title: 'keys.title', icon: {}, component: {} } as const;
const areas: readonly Area[] = [
  { id: 'members', view },
  { id: 'keys', view },
];
const key = ref<string | null>(null);
const filter = ref('');
const shownOn = vi.fn<(on: ConnectionRef) => void>();
let scope: EffectScope;

function start(): void {
  scope.run(() =>
    providePlaceParts('keys', {
      now: () => ({
        ...(key.value !== null && { key: key.value }),
        ...(filter.value && { filter: filter.value }),
      }),
      steps: ['key'],
      show: (parts, on) => {
        key.value = parts['key'] ?? null;
        filter.value = parts['filter'] ?? '';
        shownOn(on);
      },
    }),
  );
  const Window = defineComponent({
    setup() {
      followAddress();
      return () => null;
    },
  });
  const wrapper = mount(Window, {
    global: { plugins: [createPinia()], provide: { [areasKey as symbol]: areas } },
  });
  scope.run(() => onScopeDispose(() => wrapper.unmount()));
}

/** Does what changes the address, and waits until the page has told of it, which takes a task of its own. */
async function moved(by: () => void): Promise<void> {
  const told = new Promise((resolve) => window.addEventListener('hashchange', resolve, { once: true }));
  by();
  await told;
  await flushPromises();
}
async function known(to: ConnectionRef | null): Promise<void> {
  current.ready = true;
  current.ref = to;
  await flushPromises();
}

beforeEach(() => {
  scope = effectScope();
  history.replaceState(null, '', '#');
  [current.ref, current.ready, key.value, filter.value] = [null, false, null, ''];
  openArea('members');
  shownOn.mockClear();
});
afterEach(() => scope.stop());

test('the address follows, and Back leads along areas and keys, not along what is typed', async () => {
  start();
  await known(one);
  expect(location.hash).toBe('#/members?local=one');
  const before = history.length;
  openArea('keys');
  await flushPromises();
  key.value = 'a';
  await flushPromises();
  filter.value = 'x';
  await flushPromises();
  filter.value = 'xy';
  await flushPromises();
  expect(location.hash).toBe('#/keys?local=one&key=a&filter=xy');
  expect(history.length).toBe(before + 2);
  await moved(() => history.back());
  expect([shownArea.value, key.value]).toEqual(['keys', null]);
  await moved(() => history.back());
  expect(shownArea.value).toBe('members');
  await moved(() => history.forward());
  expect(shownArea.value).toBe('keys');
  expect(location.hash).toBe('#/keys?local=one');
});

test('an address is kept until the connections are known, and shown on the one that it names', async () => {
  history.replaceState(null, '', '#/keys?remote=other&key=a');
  start();
  await flushPromises();
  expect(location.hash).toBe('#/keys?remote=other&key=a');
  expect(shownArea.value).toBe('keys');
  expect(shownOn).toHaveBeenCalledWith(other);
  const before = history.length;
  await known(other);
  expect(location.hash).toBe('#/keys?remote=other&key=a');
  expect(history.length).toBe(before);
  openArea('members');
  await flushPromises();
  await moved(() => history.back());
  expect([shownArea.value, key.value]).toEqual(['keys', 'a']);
});

test('an address of a connection that is gone is replaced by what is shown', async () => {
  history.replaceState(null, '', '#/keys?remote=gone');
  start();
  const before = history.length;
  await known(one);
  expect(location.hash).toBe('#/keys?local=one');
  expect(history.length).toBe(before);
});

test('an address of a connection that is gone is replaced in the same area, too', async () => {
  start();
  await known(one);
  await moved(() => (location.hash = '#/members?local=gone'));
  expect(location.hash).toBe('#/members?local=one');
});

test('an address that leads nowhere changes nothing', async () => {
  start();
  await known(one);
  await moved(() => (location.hash = '#/nowhere'));
  expect(shownArea.value).toBe('members');
});

test('a link opens another place, and Back returns', async () => {
  start();
  await known(one);
  await moved(() => openPlace({ area: 'keys', connection: one, parts: { key: 'a' } }));
  expect([shownArea.value, key.value]).toEqual(['keys', 'a']);
  await moved(() => history.back());
  expect(shownArea.value).toBe('members');
});

test('an address that the browser has not reported yet is not overwritten', async () => {
  start();
  history.replaceState(null, '', '#/keys?local=one&key=a');
  await known(one);
  window.dispatchEvent(new Event('hashchange'));
  expect([shownArea.value, key.value]).toEqual(['keys', 'a']);
});
