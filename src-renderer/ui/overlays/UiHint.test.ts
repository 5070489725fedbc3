import { enableAutoUnmount, flushPromises, mount } from '@vue/test-utils';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { h } from 'vue';
import UiHint from './UiHint.vue';

enableAutoUnmount(afterEach);
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** A button, a figure, a named button and a card with their hints, and one element without. */
function setUp() {
  const page = h('div', [
    h('button', { id: 'new', 'data-hint': 'Creates a key' }, [h('b', 'New')]),
    h('span', { id: 'figure', tabindex: 0, 'data-hint': 'Since the start' }, '5'),
    h('button', { id: 'close', 'aria-label': 'Close', 'data-hint': 'Close' }),
    h('div', { role: 'option' }, [h('span', { id: 'index', 'data-hint': 'Counts entries' })]),
    h('p', { id: 'bare' }),
    h(UiHint),
  ]);
  mount({ render: () => page }, { attachTo: document.body });
}
function at(selector: string): HTMLElement {
  const found = document.querySelector<HTMLElement>(selector);
  if (!found) throw new Error(`No ${selector}`);
  return found;
}
async function point(selector: string, waitMs = 0): Promise<void> {
  at(selector).dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));
  vi.advanceTimersByTime(waitMs);
  await flushPromises();
}
async function focus(selector: string, key: string): Promise<void> {
  document.dispatchEvent(new KeyboardEvent('keydown', { key }));
  at(selector).focus();
  await flushPromises();
}
async function press(selector: string): Promise<void> {
  at(selector).dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
  await flushPromises();
}
const hint = () => document.querySelector('#hint')?.textContent ?? null;

it('a hint appears once the pointer has rested, and goes when it leaves', async () => {
  setUp();
  await point('#new b', 400);
  expect(hint()).toBeNull();
  await point('#new', 100);
  expect(hint()).toBe('Creates a key');
  await point('#bare', 250);
  expect(hint()).toBeNull();
});

it('the pointer may move onto the hint, and to the next one without a rest', async () => {
  setUp();
  await point('#new', 500);
  await point('#bare', 100);
  await point('#hint', 1000);
  expect(hint()).toBe('Creates a key');
  await point('#figure');
  expect(hint()).toBe('Since the start');
});

it('a hint appears when the user moves the focus by key, not when a dialog that closes gives it back', async () => {
  setUp();
  await focus('#new', 'Escape');
  expect(hint()).toBeNull();
  await focus('#figure', 'Tab');
  expect(hint()).toBe('Since the start');
  at('#figure').blur();
  await flushPromises();
  expect(hint()).toBeNull();
});

it('a click closes the hint of a button, and opens that of a figure', async () => {
  setUp();
  await point('#new', 500);
  await press('#new');
  expect(hint()).toBeNull();
  await press('#figure');
  expect(hint()).toBe('Since the start');
});

it('a hint follows its text, and goes with its element', async () => {
  setUp();
  await point('#figure', 500);
  at('#figure').dataset['hint'] = 'Since noon';
  await flushPromises();
  expect(hint()).toBe('Since noon');
  at('#figure').remove();
  await flushPromises();
  expect(hint()).toBeNull();
});

it('a screen reader gets the hint, unless it is the name already', async () => {
  setUp();
  await focus('#new', 'Tab');
  expect(at('#new').getAttribute('aria-describedby')).toBe('hint');
  await focus('#close', 'Tab');
  expect(hint()).toBe('Close');
  expect(at('#close').hasAttribute('aria-describedby')).toBe(false);
  expect(at('#new').hasAttribute('aria-describedby')).toBe(false);
});

it('the focus that a click gives shows no hint, whichever key was pressed last', async () => {
  setUp();
  await focus('#figure', 'Tab');
  await press('#new');
  at('#new').focus();
  await flushPromises();
  expect(hint()).toBeNull();
});

it('a hint goes when the pointer leaves the window', async () => {
  setUp();
  await point('#figure', 500);
  at('#figure').dispatchEvent(new PointerEvent('pointerout', { bubbles: true, relatedTarget: null }));
  await vi.advanceTimersByTimeAsync(250);
  expect(hint()).toBeNull();
});

it('no hint covers a card that is pressed or pulled', async () => {
  setUp();
  await press('#index');
  expect(hint()).toBeNull();
  at('#index').dispatchEvent(new PointerEvent('pointermove', { bubbles: true, buttons: 1 }));
  await vi.advanceTimersByTimeAsync(500);
  expect(hint()).toBeNull();
});

it('a click on a figure leaves its hint open', async () => {
  setUp();
  await point('#figure', 500);
  await vi.advanceTimersByTimeAsync(100);
  await press('#figure');
  expect(hint()).toBe('Since the start');
});

it('a hint makes way when a presenter takes the next step', async () => {
  setUp();
  await point('#figure', 500);
  expect(hint()).toBe('Since the start');
  document.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
  await point('#figure', 500);
  expect(hint()).toBeNull();
});
