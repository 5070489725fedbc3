// Runs before each test file of the renderer. The files of a worker share one page and the libraries, because loading
// those for each file takes longer than the tests themselves. So each file gets new copies of our modules, and what it
// leaves in the page is removed.
import { disableAutoUnmount } from '@vue/test-utils';
import { afterAll, beforeEach, vi } from 'vitest';

const undo: (() => void)[] = [];

vi.resetModules();

const { savedPreferences, unsavedPreferences } = await import('./settings/preferences');
beforeEach(() => {
  savedPreferences.value = {};
  unsavedPreferences.clear();
});

for (const target of [window, document] as EventTarget[]) {
  const add = target.addEventListener.bind(target);
  target.addEventListener = (...args) => {
    add(...args);
    undo.push(() => target.removeEventListener(...args));
  };
  undo.push(() => (target.addEventListener = add));
}

for (const name of ['setTimeout', 'setInterval'] as const) {
  const set = Reflect.get(window, name) as (...args: unknown[]) => number;
  Reflect.set(window, name, (...args: unknown[]) => {
    const timer = set(...args);
    undo.push(() => clearTimeout(timer));
    return timer;
  });
  undo.push(() => Reflect.set(window, name, set));
}

afterAll(() => {
  disableAutoUnmount();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  for (const each of undo) each();
  document.body.replaceChildren();
  for (const name of document.documentElement.getAttributeNames())
    document.documentElement.removeAttribute(name);
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', '/');
});
