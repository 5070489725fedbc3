import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { build } from '../steps/build.mjs';
import { installedElectron } from '../steps/electron.mjs';
import { alone } from '../steps/lock.mjs';
import { run } from '../steps/process.mjs';
import { houseProblems } from './house.mjs';
import { provide } from './needs.mjs';
import { vitest } from './vitest.mjs';

/**
 * A step of `npm test`. `run` returns the counts of its tests, or a sentence when it was left out; it throws, or
 * returns failures, when it failed. A step with `tests` is watched for what it leaves behind. Tests wait for the steps that they need (`needed`).
 * @typedef {{
 *   name: string,
 *   tests: boolean,
 *   needed?: boolean,
 *   run: (root: string, env: NodeJS.ProcessEnv, background?: boolean) => Promise<import('./vitest.mjs').Counts | string>,
 * }} Step
 */

/** Says that a checker ended unexpectedly. */
export class CheckFailed extends Error {}

/**
 * How many test files that mostly wait (for elections, leases and processes) run at a time. With four, two cores
 * were idle about half of the time once the checkers had ended.
 */
const WAITING = Math.min(8, 3 * availableParallelism());

/**
 * All of CI's checks. Those without tests run two at a time, so the longest of them come first.
 * @type {readonly Step[]}
 */
export const steps = [
  check('lint', ['eslint/bin/eslint.js', '.', '--max-warnings', '0']),
  check(
    'types',
    // TypeScript 7 is five times as fast. ESLint and vue-tsc still need the API of TypeScript 6.
    ...['shared', 'main', 'test'].map((name) => [
      '@typescript/native/bin/tsc',
      '-p',
      `tsconfig.${name}.json`,
    ]),
    ['vue-tsc/bin/vue-tsc.js', '-p', 'tsconfig.renderer.json'],
  ),
  check('format', ['prettier/bin/prettier.cjs', '--check', '--log-level', 'warn', '.']),
  check('arrows', [
    'dependency-cruiser/bin/dependency-cruise.mjs',
    ...['--config', '.dependency-cruiser.cjs'],
    ...['src-shared', 'src-main', 'src-renderer'],
  ]),
  {
    name: 'house',
    tests: false,
    run: async (root) => {
      const problems = houseProblems(root);
      if (problems.length > 0) throw new CheckFailed(problems.join('\n\n'));
      return { passed: 0, failures: [] };
    },
  },
  check('unused', ['knip/bin/knip.js']),
  {
    name: 'build',
    tests: false,
    needed: true,
    run: async (root) => {
      await alone(root, () => build(root));
      return { passed: 0, failures: [] };
    },
  },
  tests('unit', ['unit', 'renderer']),
  tests('integration', ['integration'], ['etcd', 'curl', 'browser'], WAITING),
  tests('drills', ['drills'], ['etcd']),
  tests('contract', ['contract'], ['etcd'], WAITING),
  {
    name: 'e2e-serve',
    tests: true,
    run: async (root, env) => {
      await provide(['etcd', 'browser']);
      return vitest(root, ['e2e'], { ...env, QUORATE_E2E_HOST: 'serve' });
    },
  },
  {
    name: 'e2e-desktop',
    tests: true,
    run: async (root, env) => {
      const runtime = installedElectron(root);
      if ('problem' in runtime)
        return `left out: ${runtime.problem} (npm start downloads it, or set ELECTRON_OVERRIDE_DIST_PATH)`;
      await provide(['etcd', 'display']);
      return vitest(root, ['e2e'], { ...env, QUORATE_E2E_HOST: 'desktop' });
    },
  },
];

/**
 * Checkers that say all by their exit code and output, which is shown only when they fail.
 * @param {string} name @param {string[][]} commands each a script in node_modules with its arguments
 * @returns {Step}
 */
function check(name, ...commands) {
  return {
    name,
    tests: false,
    run: async (root, env, background) => {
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
 * @param {string} name @param {string[]} projects of vitest.config.ts
 * @param {import('./needs.mjs').Need[]} [needs] @param {number} [workers] files at a time
 * @returns {Step}
 */
function tests(name, projects, needs = [], workers) {
  return {
    name,
    tests: true,
    run: async (root, env) => {
      await provide(needs);
      return vitest(root, projects, env, workers);
    },
  };
}
