import type { Disposable } from '../lifecycle';
import { aborted, pause } from '../live';

/** Calls `wake` when something happens that makes another try worthwhile, such as a new password. */
export type Waker = (wake: () => void) => Disposable;

/** Resolves after `ms`, when `signal` aborts, or when a waker calls back. With `ms` null there is no timeout. */
export async function sleepUntilWoken(
  ms: number | null,
  signal: AbortSignal,
  ...wakers: readonly Waker[]
): Promise<void> {
  if (signal.aborted) return;
  const wait = new AbortController();
  const wake = () => wait.abort();
  signal.addEventListener('abort', wake);
  const listening = wakers.map((listen) => listen(wake));
  await (ms === null ? aborted(wait.signal) : pause(ms, wait.signal));
  signal.removeEventListener('abort', wake);
  for (const each of listening) void each.dispose();
}
