// npm run bench -- NAME...: prints one JSON object for each figure. See docs/reference/performance.md.
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { displayWrapper, provide } from './checks/needs.mjs';
import { swept } from './checks/swept.mjs';
import { build } from './steps/build.mjs';
import { dependencies } from './steps/dependencies.mjs';
import { installedElectron } from './steps/electron.mjs';
import { alone } from './steps/lock.mjs';
import { checkNode } from './steps/node-version.mjs';
import { runMain, StepFailed } from './steps/say.mjs';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const inElectron = process.env.QUORATE_E2E_HOST === 'desktop';

await runMain(async () => {
  checkNode();
  // Measures the sources as they are now.
  await alone(root, async () => {
    await dependencies(root);
    await build(root);
  });
  const wrapper = inElectron ? await window() : [];
  await provide(['etcd', ...(inElectron ? [] : [/** @type {const} */ ('browser')])]);
  const names = process.argv.slice(2);
  if (names.length === 0 || names.includes('route')) await provide(['ssh']);
  const command = [process.execPath, await bundled(), ...names];
  return swept([...wrapper, ...command], { cwd: root, env: { ...process.env, QUORATE_LANG: 'en' } });
});

/**
 * Bundles the benches as the engine is bundled. Some run parts of it in their own process, which must not hold a compiler.
 * @returns {Promise<string>} the file that runs them
 */
async function bundled() {
  const outDir = join(root, '.cache', 'bench');
  const vite = await import('vite');
  await vite.build({
    root,
    configFile: false,
    logLevel: 'error',
    resolve: { alias: { '@shared': join(root, 'src-shared') } },
    // Node cannot load its ES modules, whose imports have no file extensions.
    ssr: { noExternal: ['jsonc-parser'] },
    build: {
      ssr: join(root, 'test', 'bench', 'run.ts'),
      outDir,
      rolldownOptions: { output: { entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' } },
    },
  });
  return join(outDir, 'run.mjs');
}

/**
 * Makes sure that Electron can open a window here.
 * @returns {Promise<string[]>} the command that gives it a display, if there is none
 */
async function window() {
  const runtime = installedElectron(root);
  if ('problem' in runtime)
    throw new StepFailed(runtime.problem, 'npm start downloads it, or set ELECTRON_OVERRIDE_DIST_PATH');
  await provide(['display']);
  return displayWrapper();
}
