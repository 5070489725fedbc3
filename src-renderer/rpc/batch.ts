/**
 * An election reaches the window as up to eight states of two streams within 40 ms, the first of them already outdated. A state
 * waits this long for the others: with 12 ms, two of five elections were drawn twice. Milliseconds.
 */
const GATHER_MS = 20;
/** A hidden page draws no frames. Milliseconds. */
const FRAME_WITHIN_MS = 100;

const waiting = new Map<object, () => void>();
let isBusy = false;

/**
 * Calls `show` together with what else arrives just now, and not before the last changes are on the screen: browsers handle
 * every message that waits before they draw. Of several calls for one `source`, only the last is made.
 */
export function batchUpdate(source: object, show: () => void): void {
  waiting.set(source, show);
  if (isBusy) return;
  isBusy = true;
  setTimeout(showAll, GATHER_MS);
}

function showAll(): void {
  const all = [...waiting.values()];
  waiting.clear();
  isBusy = all.length > 0;
  if (isBusy) afterFrame(showAll);
  for (const show of all) show();
}

function afterFrame(run: () => void): void {
  const end = () => {
    clearTimeout(timer);
    cancelAnimationFrame(frame);
    setTimeout(run);
  };
  const timer = setTimeout(end, FRAME_WITHIN_MS);
  const frame = requestAnimationFrame(end);
}
