/** Where a key that is held down acts only once. */
const ONCE_IN: Readonly<Record<string, string>> = {
  Enter: 'button, [role^=menu], form input',
  ' ': 'button, [role^=menu]',
  Delete: '[role=tab]',
};

/**
 * Makes a held key or a double click count once. Otherwise its repeat would answer the question that the first press raised, or
 * hit a button that has moved under the pointer. Outside a dialog's footer, a button that stays the same takes every click.
 */
export function keepPressesSingle(root: HTMLElement = document.documentElement): void {
  let first: { readonly button: Element; readonly name: string } | null = null;

  function onClick(event: MouseEvent): void {
    const button = closest(event, 'button');
    const name = button?.getAttribute('aria-label') ?? button?.textContent ?? '';
    if (event.detail <= 1) first = button && { button, name };
    else if (button) {
      const isSame = button === first?.button && name === first.name;
      if (!isSame || closest(event, '[role=dialog] footer')) swallow(event);
    }
  }

  function onKeydown(event: KeyboardEvent): void {
    const places = ONCE_IN[event.key];
    if (event.repeat && places && closest(event, places)) swallow(event);
  }

  root.addEventListener('click', onClick, { capture: true });
  root.addEventListener('keydown', onKeydown, { capture: true });
}

function closest({ target }: Event, selector: string): Element | null {
  return target instanceof Element ? target.closest(selector) : null;
}

function swallow(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}
