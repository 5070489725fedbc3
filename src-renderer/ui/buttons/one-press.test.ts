import { expect, it } from 'vitest';
import { keepPressesSingle } from './one-press';

const PAGE = `
  <button id="step">Step</button><button id="other">Step</button><button id="icon"></button>
  <form><input /><textarea></textarea></form>
  <div role="dialog"><footer><button id="delete">Delete</button></footer></div>`;

/** Returns a function that sends an event, and says whether it got through. */
function page() {
  const root = document.createElement('div');
  root.append(...new DOMParser().parseFromString(PAGE, 'text/html').body.children);
  keepPressesSingle(root);
  return (selector: string, event: Event) => root.querySelector(selector)?.dispatchEvent(event);
}

it.each([
  ['#step', '#step', true],
  ['#step', '#other', false],
  ['#step', '#icon', true],
  ['#delete', '#delete', false],
])('a double click that begins on %s and ends on %s counts twice: %s', (first, second, counts) => {
  const send = page();
  const click = (detail: number) => new MouseEvent('click', { detail, bubbles: true, cancelable: true });
  expect([send(first, click(1)), send(second, click(2))]).toEqual([true, counts]);
});

it.each([
  ['#delete', false],
  ['input', false],
  ['textarea', true],
])('a held Enter repeats in %s: %s', (selector, repeats) => {
  const send = page();
  const enter = (repeat: boolean) =>
    new KeyboardEvent('keydown', { key: 'Enter', repeat, bubbles: true, cancelable: true });
  expect([send(selector, enter(false)), send(selector, enter(true))]).toEqual([true, repeats]);
});
