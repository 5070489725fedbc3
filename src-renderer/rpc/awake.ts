const STEPS = 10;

/**
 * Like `setTimeout`, but counts only the time in which the page runs; returns a function that cancels it. A frozen page
 * or a sleeping computer reads no answers, so that time must not count against the engine.
 */
export function setAwakeTimeout(ms: number, act: () => void): () => void {
  let left = STEPS;
  // A freeze of any length counts as one step.
  const timer = setInterval(() => {
    if (--left > 0) return;
    clearInterval(timer);
    act();
  }, ms / STEPS);
  return () => clearInterval(timer);
}
