/** Work for the audience that waits, the oldest first. All sockets share it, as they share the event loop. */
const waiting = new Set<() => void>();
let isServing = false;
/** The time that work for the audience has taken since its last rest. Milliseconds. */
let workedMs = 0;

/** The engine rests after this much work for the audience. Milliseconds. */
const SLICE_MS = 10;
/** The ratio of rest to work. It leaves the audience a quarter of the time. */
const REST = 3;
/** A machine that stalls during a turn looks like a lot of work. Milliseconds. */
const LONGEST_REST_MS = 1000;

/**
 * Resolves in a turn of the event loop that no other work for the audience has, or when `signal` aborts. Hundreds of sockets
 * that are served in the same turn would hold the engine for seconds, and without rests they would take a core from the nodes.
 */
export function audienceTurn(signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const go = () => {
      waiting.delete(go);
      signal?.removeEventListener('abort', go);
      resolve();
    };
    waiting.add(go);
    signal?.addEventListener('abort', go);
    if (signal?.aborted) go();
    if (!isServing) scheduleTurn();
  });
}

function scheduleTurn(): void {
  isServing = waiting.size > 0;
  if (!isServing) return;
  let began = 0;
  setImmediate(() => {
    began = performance.now();
    const [oldest] = waiting;
    oldest?.();
  });
  // This runs right after the first callback and all the promises that it has set off.
  setImmediate(() => {
    workedMs += performance.now() - began;
    if (workedMs < SLICE_MS) {
      scheduleTurn();
      return;
    }
    setTimeout(scheduleTurn, Math.min(REST * workedMs, LONGEST_REST_MS));
    workedMs = 0;
  });
}
