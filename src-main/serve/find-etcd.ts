import { join } from 'node:path';
import * as v from 'valibot';
import { dataFolderPath } from '../base/files/data-folder';
import { isOfAnotherUser, mayBePlanted } from '../base/files/owner';
import { readRegular } from '../base/files/regular-file';
import { runProgram } from '../base/programs/run';
import { findEtcds } from '../toolchain/find';
import { Prober } from '../toolchain/probe';
import { targetOf } from '../toolchain/target';

/**
 * Looks for etcds as the app does. For `npm start`, before there is a window. Prints one line of JSON: the `path`, the
 * `version` and the code of the `problem` of each, in the order of preference. Neither locks nor changes the data folder.
 */
async function find(): Promise<void> {
  const { env, platform, arch } = process;
  const data = dataFolderPath();
  const places = {
    etcdPath: await chosenEtcd(data).catch(() => null),
    folder: join(data, 'etcd'),
    searchPath: env['PATH'] ?? '',
    suffix: platform === 'win32' ? '.exe' : '',
  };
  const { signal } = new AbortController();
  const prober = new Prober({ run: runProgram, environment: env, target: targetOf(platform, arch), signal });
  const found = await findEtcds(places, prober);
  const told = found.map(({ path, version, problem }) => ({ path, version, problem: problem?.code ?? null }));
  process.stdout.write(`${JSON.stringify(told)}\n`);
}

/** The etcd in the settings. Avoids `SettingsStore`, which would rename a damaged file before the window can report it. */
async function chosenEtcd(data: string): Promise<string | null> {
  const file = join(data, 'settings.json');
  if ((await mayBePlanted(file)) || (await isOfAnotherUser(data)) || (await isOfAnotherUser(file)))
    return null;
  return v.parse(v.object({ etcdPath: v.string() }), JSON.parse(await readRegular(file))).etcdPath;
}

void find();
