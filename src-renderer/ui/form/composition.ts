/** What Safari gives the Enter that ends a composition: it comes after `compositionend`. */
const PROCESSED_BY_IME = 229;

/**
 * While an input method composes, Enter, Escape and the arrows choose among its candidates. This keeps such keys from every
 * field, dialog and shortcut. The terminal needs them to follow the composition.
 */
export function ignoreComposingKeys(): void {
  window.addEventListener(
    'keydown',
    (event) => {
      const isEnding = event.key === 'Enter' && Reflect.get(event, 'keyCode') === PROCESSED_BY_IME;
      const isInTerminal = event.target instanceof Element && event.target.closest('.xterm') !== null;
      if ((event.isComposing || isEnding) && !isInTerminal) event.stopImmediatePropagation();
    },
    { capture: true },
  );
}
