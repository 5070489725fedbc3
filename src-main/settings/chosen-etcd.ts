import { join } from 'node:path';
import * as v from 'valibot';
import { isOfAnotherUser, isUntrustedPath } from '../base/files/owner';
import { readRegular } from '../base/files/regular-file';

/**
 * The etcd in the settings of a data folder, for a program that runs without the app; null when there is none or another user
 * may have written them. Avoids `SettingsStore`, which would rename a damaged file before the window can report it. Never fails.
 */
export async function chosenEtcd(dataFolder: string): Promise<string | null> {
  const file = join(dataFolder, 'settings.json');
  try {
    if ((await isUntrustedPath(file)) || (await isOfAnotherUser(dataFolder)) || (await isOfAnotherUser(file)))
      return null;
    return v.parse(v.object({ etcdPath: v.string() }), JSON.parse(await readRegular(file))).etcdPath;
  } catch {
    return null;
  }
}
