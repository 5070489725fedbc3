import { Failure } from '../failure';

/** The exit code of the desktop and background hosts when another host uses the data folder. */
export const FOLDER_TAKEN = 3;

/** The exit code of such a host that could not start. */
export function exitCodeOf(error: unknown): number {
  return error instanceof Failure && error.code === 'DATA_FOLDER_LOCKED' ? FOLDER_TAKEN : 1;
}
