import { existsSync, rmSync } from 'node:fs';
import { killMarked } from '../base/programs/marked-processes';

/** Kills what runs for a throwaway cluster, and deletes its data folder. Nobody needs its data, so nothing is stopped in order. */
export async function removeThrowaway(folder: string, known: readonly number[]): Promise<void> {
  await killMarked(folder, known);
  // In the same turn as the last look at the processes, so that the engine can neither start another nor write a file.
  if (existsSync(folder)) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
