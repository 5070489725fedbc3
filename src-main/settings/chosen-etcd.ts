import { join } from 'node:path';
import { isOfAnotherUser, isUntrustedPath } from '../base/files/owner';
import { readRegular } from '../base/files/regular-file';
import { type SettingsChange, settingsFormat } from './settings';

/** The etcds in the settings of a data folder, for a program that runs without the app. Never fails. */
export async function chosenEtcds(dataFolder: string): Promise<string[]> {
  return (await savedSettings(dataFolder)).etcdPaths ?? [];
}

/** As `chosenEtcds`, for the mirror. */
export async function chosenMirror(dataFolder: string): Promise<string | undefined> {
  return (await savedSettings(dataFolder)).mirror;
}

/**
 * Empty when another user may have written them. Avoids `SettingsStore`, which would rename a damaged file before the window can
 * report it.
 */
async function savedSettings(dataFolder: string): Promise<SettingsChange> {
  const file = join(dataFolder, 'settings.json');
  try {
    if ((await isUntrustedPath(file)) || (await isOfAnotherUser(dataFolder)) || (await isOfAnotherUser(file)))
      return {};
    const read = settingsFormat.parse(await readRegular(file));
    return read.kind === 'read' ? read.content : {};
  } catch {
    return {};
  }
}
