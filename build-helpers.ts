import { existsSync, readFileSync, statSync } from 'node:fs';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname, isAbsolute, resolve } from 'node:path';
import { build } from 'vite';
import { HELPER_ENTRIES } from './src-main/base/programs/helper-entries';

const entries = Object.entries(HELPER_ENTRIES);

const scriptOf = (name: string) => `out/helpers/${name}.js`;
/** Lists the files that went into a helper, one a line. */
const inputsOf = (name: string) => `.cache/helpers/${name}.txt`;

/** Bundles each helper into a file of its own. */
export async function buildHelpers(): Promise<void> {
  await Promise.all(entries.map(bundle));
}

/** Vitest's global setup. Bundles the helpers whose sources changed, so that tests start the real ones without a build. */
export async function setup(): Promise<void> {
  await Promise.all(entries.filter(([name]) => !isUpToDate(name)).map(bundle));
}

function isUpToDate(name: string): boolean {
  if (!existsSync(scriptOf(name)) || !existsSync(inputsOf(name))) return false;
  const builtAt = statSync(scriptOf(name)).mtimeMs;
  const inputs = readFileSync(inputsOf(name), 'utf8').split('\n');
  return inputs.every((file) => existsSync(file) && statSync(file).mtimeMs < builtAt);
}

async function bundle([name, source]: [string, string]): Promise<void> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    resolve: { alias: { '@shared': resolve('src-shared') } },
    ssr: { noExternal: true },
    build: {
      ssr: resolve(source),
      target: 'node20',
      write: false,
      rolldownOptions: { output: { format: 'cjs', codeSplitting: false } },
    },
  });
  if (!('output' in built)) throw new Error(`${source} was not built into one file`);
  const [{ code, moduleIds }] = built.output;
  const files = moduleIds.filter((id) => isAbsolute(id)).map((id) => id.replace(/\?.*/, ''));
  await replace(inputsOf(name), files.join('\n'));
  await replace(scriptOf(name), code);
}

/** A build and a run of tests can overlap, and neither may see half a file. */
async function replace(file: string, text: string): Promise<void> {
  const partial = `${file}.${process.pid}`;
  await mkdir(dirname(file), { recursive: true });
  await writeFile(partial, text);
  await rename(partial, file);
}
