import { expect, it } from 'vitest';
import { keepPressesSingle } from './one-press';

const PAGE = `
  <button id="step">Step</button><button id="other">Step</button><button id="icon" role="tab"></button>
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
  ['#step', '#icon', false],
  ['#delete', '#delete', false],
])('a double click that begins on %s and ends on %s counts twice: %s', (first, second, counts) => {
  const send = page();
  const click = (detail: number) => new MouseEvent('click', { detail, bubbles: true, cancelable: true });
  expect([send(first, click(1)), send(second, click(2))]).toEqual([true, counts]);
});

it.each([
  ['Enter', '#delete', false],
  ['Enter', 'input', false],
  ['Enter', 'textarea', true],
  [' ', '#step', false],
  [' ', 'input', true],
  ['Delete', '[role=tab]', false],
  ['Delete', 'input', true],
])('a held "%s" repeats in %s: %s', (key, selector, repeats) => {
  const send = page();
  const press = (repeat: boolean) =>
    new KeyboardEvent('keydown', { key, repeat, bubbles: true, cancelable: true });
  expect([send(selector, press(false)), send(selector, press(true))]).toEqual([true, repeats]);
});
