/**
 * What happens when a menu closes: `opener` gets the focus back, unless the user clicked or moved it elsewhere. The choice
 * runs after that, so a dialog that it opens keeps the focus, and later returns it to `opener`.
 */
export function useMenuClosing(opener: () => unknown) {
  let chosen: (() => void) | null = null;
  let hasLeft = false;
  function element(): HTMLElement | null {
    const found = opener();
    return found instanceof HTMLElement ? found : null;
  }
  function choose(run: () => void): void {
    chosen = run;
    hasLeft = false;
  }
  function onOutside({ target }: Event): void {
    hasLeft = !(target instanceof Node && element()?.contains(target));
  }
  function onClosed(event: Event): void {
    // The library returns the focus from a timer, which may fire when the user is already typing elsewhere.
    event.preventDefault();
    if (!hasLeft) element()?.focus({ preventScroll: true });
    if (chosen) setTimeout(chosen, 0);
    chosen = null;
    hasLeft = false;
  }
  return { choose, onOutside, onClosed };
}
