import { EngineUnavailable } from '../../src-main/control/unavailable';
import { CommandError } from './exit';
import type { Problem } from './output';

/** Whatever a command threw, in words. Loads the window's texts only for a failure of the engine. */
export async function anyProblem(error: unknown): Promise<Problem> {
  if (error instanceof CommandError) return { code: error.code, message: error.message, next: error.next };
  if (error instanceof EngineUnavailable)
    return { code: 'ENGINE_UNAVAILABLE', message: error.message, next: '' };
  return (await import('./problem')).problemOf(error);
}
