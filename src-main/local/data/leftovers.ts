import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { copyOf, unfinishedOf } from './folders';

/** Where a restore keeps its private copy of the snapshot. */
export function snapshotCopyIn(clusterFolder: string): string {
  return join(clusterFolder, 'restoring.db');
}

/**
 * Deletes the unfinished copies that a killed app has left. Their sources are still there. Blocks, so that no new copy begins
 * meanwhile. Never throws.
 */
export function eraseLeftovers(clusterFolder: string, dataFolders: readonly string[]): void {
  const folders = dataFolders.flatMap((folder) => [folder, copyOf(folder)]).map(unfinishedOf);
  for (const path of [snapshotCopyIn(clusterFolder), ...folders]) {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch {
      // The next copy tries again, and reports the failure.
    }
  }
}
