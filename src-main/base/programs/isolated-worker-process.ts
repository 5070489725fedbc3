import type { ResourceLimits } from 'node:worker_threads';
import type { HelperName } from './helper-entries';
import type { WorkerMessage } from './isolated-worker';
import { launcherBeside } from './launcher';

// The process of a `IsolatedWorker`. Its main thread only passes messages on, so it notices at once when the app is gone.

const [name, limits = '{}'] = process.argv.slice(2);
const thread = launcherBeside(__dirname).thread(name as HelperName, JSON.parse(limits) as ResourceLimits);

/** Kills the process, because `process.exit` would wait for the thread. */
const end = () => process.kill(process.pid, 'SIGKILL');

thread.on('message', (message: unknown) => process.send?.({ message } satisfies WorkerMessage));
thread.on('exit', end);
thread.on('error', ({ code, message, stack }: NodeJS.ErrnoException) => {
  if (code === 'ERR_WORKER_OUT_OF_MEMORY') return;
  thread.off('exit', end);
  process.send?.({ error: { message, stack } } satisfies WorkerMessage, end);
});
process.on('message', (message) =>
  process.send?.({ received: true } satisfies WorkerMessage, () => thread.postMessage(message)),
);
process.on('disconnect', end).on('error', end);
