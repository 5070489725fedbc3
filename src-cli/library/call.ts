import { anyProblem } from '../frame/any-problem';
import type * as published from './quorate';

class QuorateError extends Error implements published.QuorateError {
  override readonly name = 'QuorateError';

  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

/** Does the work of one of the library's functions, and puts what it throws into the command's words. */
export async function called<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await keptAlive(work);
  } catch (error) {
    const { code, message, next } = await anyProblem(error);
    throw new QuorateError(code, [message, next].filter(Boolean).join(' '));
  }
}

/** An idle cluster lets the process end, so that a forgotten `stop()` hangs no test run. A call must not. */
async function keptAlive<T>(work: () => Promise<T>): Promise<T> {
  const timer = setInterval(() => undefined, 60_000);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}
