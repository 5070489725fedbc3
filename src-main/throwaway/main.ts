import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { errorText } from '../base/failure';
import { PRIVATE_FOLDER } from '../base/files/modes';
import { startupErrorText } from '../base/host/startup-error';
import { DisposableStore } from '../base/lifecycle';
import { texts } from '../base/texts';
import { removeThrowaway } from '../control/remove-throwaway';
import { headlessHost } from '../hosting/headless-host';
import { startHost } from '../hosting/start-host';
import { chosenEtcds } from '../settings/chosen-etcd';
import { homesIn } from '../toolchain/find';
import { claimPorts } from './ports';

// The host of a throwaway cluster: see `ThrowawayHost`, its owner. It makes its data folder itself, so that none is without a host.

const [folder = '', usersFolder = ''] = process.argv.slice(2);
const store = new DisposableStore();
/** The command's processes, as the owner's latest line lists them. */
let known: readonly number[] = [];
let ending: Promise<never> | undefined;

async function serve(): Promise<void> {
  process.env['QUORATE_FIRST_PORT'] = String(await claimPorts());
  const etcdPaths = [...(await chosenEtcds(usersFolder)), ...(await homesIn(join(usersFolder, 'etcd')))];
  const host = { ...headlessHost(__dirname, false), kind: 'background' } as const;
  const { settings, startEngine } = await startHost(folder, host, store);
  if (etcdPaths.length > 0) settings.update({ etcdPaths });
  await startEngine();
  process.stdout.write('ready\n');
}

async function remove(): Promise<never> {
  // Only the engine knows the nodes there.
  if (process.platform === 'win32') await store.dispose().catch(() => undefined);
  await removeThrowaway(folder, known);
  process.exit(0);
}

function end(): void {
  ending ??= remove().catch(() => process.exit(1));
}

function fail(reason: string): void {
  process.stderr.write(`${reason}\n`);
  end();
}

for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM']) process.on(signal, end);
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
createInterface(process.stdin)
  .on('line', (line) => (known = line.match(/\d+/g)?.map(Number) ?? []))
  .once('close', end);
try {
  mkdirSync(folder, { mode: PRIVATE_FOLDER });
  serve().catch((error: unknown) => fail(startupErrorText(error)));
} catch (error) {
  fail(texts.control.noTemporaryFolder(errorText(error)));
}
