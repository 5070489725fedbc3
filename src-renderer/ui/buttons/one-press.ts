/**
 * Makes a held Enter or a double click count once. Otherwise its repeat would answer the question that the first press raised, or
 * hit a button that has moved under the pointer. Buttons without words, such as those that close tabs, take every click.
 */
export function keepPressesSingle(root: HTMLElement = document.documentElement): void {
  let first: { readonly button: Element; readonly words: string } | null = null;

  function onClick(event: MouseEvent): void {
    const button = closest(event, 'button');
    const words = button?.textContent.trim() ?? '';
    if (event.detail <= 1) first = button && { button, words };
    else if (words !== '') {
      const isSame = button === first?.button && words === first.words;
      if (!isSame || closest(event, '[role=dialog] footer')) swallow(event);
    }
  }

  function onKeydown(event: KeyboardEvent): void {
    const isHeld = event.key === 'Enter' && event.repeat;
    if (isHeld && closest(event, 'button, [role=menuitem], form input')) swallow(event);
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
