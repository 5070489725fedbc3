import { join } from 'node:path';
import { isOfAnotherUser, isUntrustedPath } from '../base/files/owner';
import { readRegular } from '../base/files/regular-file';
import { settingsFormat } from './settings';

/**
 * The etcds in the settings of a data folder, for a program that runs without the app; none when another user
 * may have written them. Avoids `SettingsStore`, which would rename a damaged file before the window can report it. Never fails.
 */
export async function chosenEtcds(dataFolder: string): Promise<string[]> {
  const file = join(dataFolder, 'settings.json');
  try {
    if ((await isUntrustedPath(file)) || (await isOfAnotherUser(dataFolder)) || (await isOfAnotherUser(file)))
      return [];
    const read = settingsFormat.parse(await readRegular(file));
    return read.kind === 'read' ? (read.content.etcdPaths ?? []) : [];
  } catch {
    return [];
  }
}
