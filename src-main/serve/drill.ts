import { createReadStream } from 'node:fs';
import { access, constants, lstat, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { drillSize } from '@shared/contract/drill-script';
import type { DrillOrder } from '@shared/contract/drills';
import { shown } from '@shared/visible-text';
import * as v from 'valibot';
import { errorText, failureOf } from '../base/failure';
import { dataFolderPath } from '../base/files/data-folder';
import { isUntrustedPath } from '../base/files/owner';
import { openRegular } from '../base/files/regular-file';
import { DisposableStore } from '../base/lifecycle';
import { silentLog } from '../base/log';
import { PRIVATE_FILE } from '../base/files/modes';
import { texts } from '../base/texts';
import { Drill } from '../drills/drill';
import { builtIn, readDrillFile } from '../drills/library';
import { readDrill } from '../drills/read-drill';
import { type EngineServices, openServices } from '../services';
import { chosenEtcds } from '../settings/chosen-etcd';
import { SettingsStore } from '../settings/settings';
import { homesIn } from '../toolchain/find';
import { headlessHost } from './host';

// npm run drill: runs one drill without a window, in a temporary data folder.

const [HELD, NOT_HELD, NOT_RUN] = [0, 1, 2];
const text = { type: 'string' } as const;
const options = {
  nodes: text,
  etcd: text,
  html: text,
  record: text,
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

const isPath = (etcd: string) => /[/\\]/.test(etcd);
const tell = (line: string) => process.stderr.write(`${String(shown(line, true))}\n`);

async function main(parts: DisposableStore, signal: AbortSignal): Promise<number> {
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const [name] = positionals;
  if (values.help || name === undefined || positionals.length > 1) {
    process.stdout.write(`${texts.drill.usage([...builtIn.keys()])}\n`);
    return values.help ? HELD : NOT_RUN;
  }
  const script = await scriptOf(name);
  const nodes = Number(values.nodes ?? script.nodes);
  if (!v.is(drillSize, nodes)) throw new Error(texts.drill.wrongSize);
  for (const file of [values.html, values.record])
    if (file && !(await isWritable(file))) throw new Error(texts.drill.notWritable(file));
  const services = await temporaryServices(parts, values.etcd);
  await services.toolchain.looked;
  signal.throwIfAborted();
  const drill = parts.add(
    new Drill({ script, nodes, etcdPath: etcdOf(services, values.etcd), isStepwise: false }, services),
  );
  signal.addEventListener('abort', () => drill.dispose());
  tellSteps(drill);
  await drill.ended;
  const { phase, cluster } = drill.state.value;
  if (phase.kind === 'failed') tell(texts.drill.failed(phase.failure));
  process.stdout.write(drill.report(values.json ? 'json' : 'md') ?? '');
  if (values.record && cluster) {
    const { path } = await services.recordings.save({ kind: 'local', cluster: cluster.id }, script.title);
    await save(values.record, createReadStream(path), PRIVATE_FILE);
  }
  if (phase.kind !== 'ended') return NOT_RUN;
  if (values.html) await save(values.html, drill.report('html') ?? '');
  return phase.report.outcome === 'held' ? HELD : NOT_HELD;
}

async function scriptOf(name: string): Promise<DrillOrder['script']> {
  const refuse = (error: unknown): never => {
    const isNotText = failureOf(error).code === 'NOT_TEXT';
    throw new Error(isNotText ? texts.drill.notText(name) : texts.drill.notFound(name));
  };
  const yaml = builtIn.get(name) ?? (await readDrillFile(name).catch(refuse));
  const { script, problems } = await readDrill(yaml);
  if (!script) throw new Error(problems.map(texts.drill.problem).join('\n'));
  return script;
}

/**
 * Creates nothing, so a drill that cannot run leaves no empty file behind. Refuses a pipe, which could block for ever,
 * a link, and a folder that another user controls.
 */
async function isWritable(file: string): Promise<boolean> {
  const found = await lstat(file).catch(() => null);
  if ((found && !found.isFile()) || (await isUntrustedPath(resolve(dirname(file))))) return false;
  // The final slash makes the check fail for a parent that is not a folder.
  const paths = [`${dirname(file)}/`, ...(found ? [file] : [])];
  return Promise.all(paths.map((path) => access(path, constants.W_OK))).then(
    () => true,
    () => false,
  );
}

/** Always creates a new file, in case a link or a pipe has taken its name during the drill. A private file stays private. */
async function save(file: string, content: Parameters<typeof writeFile>[1], mode = 0o666): Promise<void> {
  const before = await lstat(file).catch(() => null);
  const handle = await openRegular(file, 'replace', before?.isFile() ? before.mode & mode : mode);
  await writeFile(handle, content).finally(() => handle.close());
}

/** Finds the etcds that the app would find, but leaves its data folder alone. */
async function temporaryServices(parts: DisposableStore, etcd = ''): Promise<EngineServices> {
  const dataFolder = await mkdtemp(join(tmpdir(), 'quorate-'));
  parts.defer(() => rm(dataFolder, { recursive: true, force: true }));
  // Drills that run at the same time must not all try the same ports first.
  process.env['QUORATE_FIRST_PORT'] ??= String(12_000 + (process.pid % 400) * 20);
  const own = isPath(etcd) ? [resolve(etcd)] : await chosenEtcds(dataFolderPath());
  const settings = new SettingsStore(dataFolder, silentLog);
  settings.update({ etcdPaths: own });
  const path = [...(await homesIn(join(dataFolderPath(), 'etcd'))), process.env['PATH']].join(delimiter);
  return openServices(
    { dataFolder, settings, host: headlessHost(__dirname, false), log: silentLog, path },
    parts,
  );
}

function etcdOf({ toolchain }: EngineServices, wanted = ''): string {
  const usable = toolchain.state.value.installs.filter(({ problem }) => problem === null);
  const found = usable.find(({ source, version }) =>
    isPath(wanted) ? source === 'settings' : wanted === '' || `${version ?? ''}.`.startsWith(`${wanted}.`),
  );
  if (!found)
    throw new Error(
      texts.drill.noEtcd(
        wanted,
        usable.flatMap(({ version }) => version ?? []),
      ),
    );
  return found.path;
}

function tellSteps({ state }: Drill): void {
  let told = -1;
  state.onChange(() => {
    const { step, steps, phase } = state.value;
    if (phase.kind !== 'acting' || step === told) return;
    told = step;
    tell(`${step + 1}/${steps.length} ${steps[step]?.title ?? ''}`);
  });
}

const parts = new DisposableStore();
const abort = new AbortController();
for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM']) process.on(signal, () => abort.abort());
// A reader that has gone must not keep the nodes from being stopped.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
void main(parts, abort.signal)
  .finally(() => parts.dispose())
  .catch((error: unknown) => {
    tell(errorText(error));
    return NOT_RUN;
  })
  .then((code) => process.stdout.write('', () => process.exit(code)));
