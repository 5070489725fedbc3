/** Work for the audience that waits, the oldest first. All sockets share it, as they share the event loop. */
const waiting = new Set<() => void>();
let next: NodeJS.Immediate | null = null;

/**
 * Resolves in a turn of the event loop that no other work for the audience has, or when `signal` aborts. Hundreds of sockets
 * that are served in the same turn would hold the engine for seconds.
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
    next ??= setImmediate(serveOldest);
  });
}

function serveOldest(): void {
  const [oldest] = waiting;
  oldest?.();
  next = waiting.size > 0 ? setImmediate(serveOldest) : null;
}
