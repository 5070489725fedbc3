import { join } from 'node:path';
import { dataFolderPath } from '../base/files/data-folder-path';
import { runProgram } from '../base/programs/run';
import { chosenEtcds } from '../settings/chosen-etcd';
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
    etcdPaths: await chosenEtcds(data),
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

void find();
