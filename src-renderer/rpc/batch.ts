import { shallowRef, type ShallowRef, watch } from 'vue';

/**
 * An election reaches the window as up to eight states of two streams within 40 ms, the first of them already outdated. A state
 * waits this long for the others: drawing the candidates would delay the winner. Milliseconds.
 */
const GATHER_MS = 40;
/** A hidden page draws no frames. Milliseconds. */
const FRAME_WITHIN_MS = 100;

const waiting = new Map<object, () => void>();
/** Cancels the next `showAll`; null when none is planned. */
let cancel: (() => void) | null = null;

/**
 * Batches `show` with other updates that arrive at about the same time. It waits until the previous batch is on screen,
 * because browsers handle all queued messages before they draw. Only the last call for each `source` runs.
 */
export function batchUpdate(source: object, show: () => void): void {
  waiting.set(source, show);
  cancel ??= afterMs(GATHER_MS, showAll);
}

/** Ends the wait for further states. Messages that have arrived already are still shown with the others. */
export function endBatch(): void {
  cancel?.();
  cancel = afterMs(0, showAll);
}

/** Follows `source` one frame later, so that what takes long to draw does not delay what the user looks at. */
export function useFrameLater<T>(source: () => T): Readonly<ShallowRef<T>> {
  const later = shallowRef(source());
  let isDue = false;
  watch(source, () => {
    if (isDue) return;
    isDue = true;
    afterFrame(() => {
      isDue = false;
      later.value = source();
    });
  });
  return later;
}

/** Waits until the last changes are on the screen. */
export function afterDrawing(): Promise<void> {
  return new Promise((resolve) => afterFrame(resolve));
}

/** A browser dialog or a sleeping machine can also delay a frame, for any length of time. Milliseconds. */
const MAX_REST_MS = 2000;

/** Waits until the last changes are on the screen, and then as long again, up to 2 s, to leave time for input. */
export function restAfterDrawing(): Promise<void> {
  const start = performance.now();
  return new Promise((resolve) =>
    afterFrame(() => afterMs(Math.min(performance.now() - start, MAX_REST_MS), resolve)),
  );
}

/** Returns a function that calls `show` at once and then rests as in `restAfterDrawing`. Of the calls during a rest, only the last is made. */
export function pacedUpdates(): (show: () => void) => void {
  let next: (() => void) | null = null;
  let isResting = false;
  function showNext(): void {
    const show = next;
    [next, isResting] = [null, show !== null];
    if (!show) return;
    void restAfterDrawing().then(showNext);
    show();
  }
  return (show) => {
    next = show;
    if (!isResting) showNext();
  };
}

function showAll(): void {
  const all = [...waiting.values()];
  waiting.clear();
  cancel = all.length > 0 ? afterFrame(showAll) : null;
  for (const show of all) show();
}

function afterMs(ms: number, run: () => void): () => void {
  const timer = setTimeout(run, ms);
  return () => clearTimeout(timer);
}

function afterFrame(run: () => void): () => void {
  const stop = () => {
    clearTimeout(timer);
    cancelAnimationFrame(frame);
  };
  const end = () => {
    stop();
    timer = setTimeout(run);
  };
  let timer = setTimeout(end, FRAME_WITHIN_MS);
  const frame = requestAnimationFrame(end);
  return stop;
}
