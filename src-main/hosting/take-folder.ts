import { Failure } from '../base/failure';
import { type DataFolder, openDataFolder } from '../base/files/data-folder';
import type { HostCapabilities } from '../base/host/capabilities';
import { pause } from '../base/live';
import { askToHandOver } from '../control/dial';

/** How long a window waits for the commands that are under way. Milliseconds. */
const HAND_OVER_MS = 30_000;
const RETRY_MS = 20;

/** Opens the data folder. A host with a window takes it over from the background host. Fails as `openDataFolder`. */
export async function takeDataFolder(
  path: string,
  host: HostCapabilities['kind'],
  deadline = AbortSignal.timeout(HAND_OVER_MS),
): Promise<DataFolder> {
  for (;;) {
    try {
      return await openDataFolder(path, host);
    } catch (error) {
      if (host === 'background' || !isHeldInBackground(error) || deadline.aborted) throw error;
    }
    await askToHandOver(path, deadline);
    await pause(RETRY_MS);
  }
}

function isHeldInBackground(error: unknown): boolean {
  const failure = error instanceof Failure ? error.value : null;
  return failure?.code === 'DATA_FOLDER_LOCKED' && failure.data.host === 'background';
}
