import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { keepFocus } from './keep-focus';

beforeAll(() => keepFocus());
beforeEach(() => {
  document.body.innerHTML =
    '<main tabindex="-1"><section id="s"><p><button id="b">Start</button></p><button id="o">Stop</button></section></main>';
});

const find = (id: string) => {
  const found = document.getElementById(id);
  if (!found) throw new Error(id);
  return found;
};
const focused = () => document.activeElement?.id;
const later = () => new Promise((resolve) => setTimeout(resolve, 120));
const click = (element: Element) => element.dispatchEvent(new Event('pointerdown', { bubbles: true }));

/** Opens a popup beside the page's content, and clicks its button. */
function clickInPopup(role: string): HTMLElement {
  const popup = document.body.appendChild(document.createElement('div'));
  popup.setAttribute('role', role);
  const button = popup.appendChild(document.createElement('button'));
  click(button);
  button.focus();
  return popup;
}

it('goes to the part of the window that the button was in, when the button vanishes', async () => {
  find('b').focus();
  find('b').remove();
  await vi.waitFor(() => expect(focused()).toBe('s'));
  find('o').focus();
  expect(find('s').hasAttribute('tabindex')).toBe(false);
});

it('goes to what is still there, when the part is gone, too', async () => {
  find('b').focus();
  find('s').remove();
  await vi.waitFor(() => expect(document.activeElement?.tagName).toBe('MAIN'));
});

it('stays where somebody else has moved it', async () => {
  find('b').focus();
  find('b').remove();
  find('o').focus();
  await later();
  expect(focused()).toBe('o');
});

it.each(['body', 'section'])('does nothing after a click elsewhere in the %s', async (tag) => {
  find('b').focus();
  click(find('b').closest(tag) ?? document.body);
  find('b').blur();
  find('b').remove();
  await later();
  expect(document.activeElement).toBe(document.body);
});

it('goes on from a button that had the focus before it was clicked', async () => {
  find('b').focus();
  click(find('b'));
  find('b').remove();
  await vi.waitFor(() => expect(focused()).toBe('s'));
});

it('goes back to where it was before a menu and the dialog that the menu opened', async () => {
  find('b').focus();
  clickInPopup('menu').remove();
  clickInPopup('dialog').remove();
  await vi.waitFor(() => expect(focused()).toBe('b'));
});

it('goes to the part of the window that opened a dialog, when the button there is gone', async () => {
  find('b').focus();
  const dialog = clickInPopup('dialog');
  find('b').remove();
  dialog.remove();
  await vi.waitFor(() => expect(focused()).toBe('s'));
});

it('goes back to the dialog below the one that closes', async () => {
  find('b').focus();
  const below = clickInPopup('dialog');
  clickInPopup('dialog').remove();
  await vi.waitFor(() => expect(document.activeElement).toBe(below.firstElementChild));
});
