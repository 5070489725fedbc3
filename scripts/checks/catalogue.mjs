import { availableParallelism } from 'node:os';
import { delimiter, join } from 'node:path';
import { build } from '../steps/build.mjs';
import { installedElectron } from '../steps/electron.mjs';
import { alone } from '../steps/lock.mjs';
import { run } from '../steps/process.mjs';
import { folderCycles } from './folder-cycles.mjs';
import { provide } from './needs.mjs';
import { vitest } from './vitest.mjs';

/**
 * What a run was asked for: the long run or the quick one, and which test files (all of them when `files` is empty).
 * @typedef {{ isLong: boolean, files: readonly string[] }} Scope
 */

/**
 * A step of a run. `run` returns the counts of its tests, or a sentence when it was left out; it throws, or returns
 * failures, when it failed. A step with `tests` is checked for what it leaves behind, and waits for the `needed` steps.
 * `runs` lists the runs that include the step without being told its name.
 * @typedef {{
 *   name: string,
 *   tests: boolean,
 *   needed?: boolean,
 *   runs: readonly ('quick' | 'long')[],
 *   run: (root: string, env: NodeJS.ProcessEnv, scope: Scope, background?: boolean) => Promise<import('./vitest.mjs').Counts | string>,
 * }} Step
 */

/** Says that a checker ended unexpectedly. */
export class CheckFailed extends Error {}

/**
 * How many test files run at a time when they often wait, for elections, leases and processes. With seven on two
 * slow cores, tests starved and missed their deadlines.
 */
const WAITING = Math.min(8, 2 * availableParallelism());

/** A window test keeps a browser, an engine and its nodes busy. */
const WINDOWS = Math.min(8, availableParallelism() + 1);

/**
 * All checks. Those without tests run two at a time, so the longest of them come first.
 * @type {readonly Step[]}
 */
export const steps = [
  check('lint', ['eslint/bin/eslint.js', '.', '--max-warnings', '0', ...cached('eslint')]),
  check(
    'types',
    // TypeScript 7 is five times as fast. ESLint and vue-tsc still need the API of TypeScript 6.
    ...['shared', 'main'].map((name) => ['@typescript/native/bin/tsc', '-p', `tsconfig.${name}.json`]),
    ['vue-tsc/bin/vue-tsc.js', '-p', 'tsconfig.renderer.json'],
  ),
  check('format', [
    'prettier/bin/prettier.cjs',
    '--check',
    '--log-level',
    'warn',
    ...cached('prettier'),
    '.',
  ]),
  check('imports', [
    'dependency-cruiser/bin/dependency-cruise.mjs',
    ...['--config', '.dependency-cruiser.cjs'],
    ...['src-cli', 'src-shared', 'src-main', 'src-renderer'],
  ]),
  {
    name: 'folders',
    tests: false,
    runs: ['quick'],
    run: async (root) => {
      const cycles = folderCycles(root);
      if (cycles.length > 0) throw new CheckFailed(cycles.join('\n\n'));
      return { passed: 0, failures: [] };
    },
  },
  check('unused', ['knip/bin/knip.js']),
  {
    name: 'build',
    tests: false,
    needed: true,
    runs: ['quick', 'long'],
    run: async (root) => {
      await alone(root, () => build(root));
      return { passed: 0, failures: [] };
    },
  },
  tests('unit', { projects: ['unit', 'unit-mocked', 'renderer'] }),
  tests('integration', {
    projects: ['integration', 'integration-mocked', 'contract'],
    needs: ['etcd', 'curl', 'openssl', 'zsh', 'ssh', 'proxies', 'browser'],
    workers: WAITING,
  }),
  tests('e2e-serve', {
    projects: ['e2e-serve'],
    needs: ['etcd', 'ssh', 'proxies', 'browser'],
    workers: WINDOWS,
  }),
  inElectron(
    tests('e2e-desktop', {
      projects: ['e2e-desktop'],
      needs: ['etcd', 'ssh', 'proxies', 'display'],
      workers: WINDOWS,
      runs: ['long'],
    }),
  ),
  tests('versions', {
    projects: ['versions'],
    needs: ['etcd'],
    workers: WAITING,
    runs: [],
    onEachEtcd: true,
  }),
  tests('drills', { projects: ['drills'], needs: ['etcd'], runs: ['long'] }),
  inElectron(
    tests('packages', { projects: ['packages'], needs: ['etcd', 'display'], workers: 1, runs: ['long'] }),
  ),
];

/** The options with which ESLint and Prettier skip the files that have passed and not changed since. */
function cached(/** @type {string} */ tool) {
  return ['--cache', '--cache-strategy', 'content', '--cache-location', `.cache/${tool}`];
}

/**
 * A checker that reports by its exit code. Its output is shown only when it fails.
 * @param {string} name @param {string[][]} commands each a script in node_modules with its arguments
 * @returns {Step}
 */
function check(name, ...commands) {
  return {
    name,
    tests: false,
    runs: ['quick'],
    run: async (root, env, _scope, background) => {
      for (const [script = '', ...args] of commands) {
        const file = join(root, 'node_modules', ...script.split('/'));
        const { code, output } = await run(process.execPath, [file, ...args], { cwd: root, env, background });
        if (code !== 0) throw new CheckFailed(output.trim());
      }
      return { passed: 0, failures: [] };
    },
  };
}

/**
 * Runs projects of vitest.config.ts, `workers` files at a time. The quick run uses only the last etcd of
 * QUORATE_TEST_ETCD, unless the step is `onEachEtcd`.
 * @param {string} name
 * @param {{ projects: string[], needs?: import('./needs.mjs').Need[], workers?: number, runs?: Step['runs'], onEachEtcd?: boolean }} options
 * @returns {Step}
 */
function tests(name, { projects, needs = [], workers, runs = ['quick', 'long'], onEachEtcd = false }) {
  return {
    name,
    tests: true,
    runs,
    run: async (root, env, { isLong, files }) => {
      await provide(needs);
      const etcds = env.QUORATE_TEST_ETCD?.split(delimiter) ?? [];
      const own = {
        QUORATE_TEST_ETCD: (isLong || onEachEtcd ? etcds : etcds.slice(-1)).join(delimiter),
        QUORATE_TEST_LONG: isLong ? '1' : '',
      };
      return vitest(root, { projects, files, workers }, { ...env, ...own });
    },
  };
}

/**
 * Leaves a step out, and says so, when Electron's runtime is missing.
 * @param {Step} step @returns {Step}
 */
function inElectron(step) {
  return {
    ...step,
    run: async (root, env, scope) => {
      const runtime = installedElectron(root);
      return 'problem' in runtime
        ? `left out: ${runtime.problem} (npm start downloads it, or set ELECTRON_OVERRIDE_DIST_PATH)`
        : step.run(root, env, scope);
    },
  };
}
