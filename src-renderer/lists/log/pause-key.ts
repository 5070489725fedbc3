/** A handler for Space, which pauses anywhere in a log, except where it presses a button or types a space. */
export function pauseOnSpace(togglePause: () => unknown): (event: KeyboardEvent) => void {
  return (event) => {
    const taken = 'input, button, select, textarea, [role="radio"], [role="tab"]';
    if (event.target instanceof Element && event.target.closest(taken)) return;
    event.preventDefault();
    togglePause();
  };
}
