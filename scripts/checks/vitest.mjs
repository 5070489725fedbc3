import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { show } from '../steps/process.mjs';
import { COUNTS_FILE } from './reporter.mjs';

/** Hides Vite's notice about a default of a later version, which does not matter to our runs. */
const QUIET = { VITE_CONFIG_NATIVE_IGNORE_WARNING: 'true' };

/** @typedef {import('./reporter.mjs').Counts} Counts */

/**
 * Runs some of the projects of vitest.config.ts, shown as they go.
 * @param {string} root
 * @param {{ projects: string[], files: readonly string[], workers: number | undefined }} options `files` selects test
 * files by a part of their path; `workers` is how many run at a time, if not as many as vitest.config.ts says
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<Counts>}
 */
export async function vitest(root, { projects, files, workers }, env) {
  const file = join(root, '.cache', `counts-${process.pid}.json`);
  mkdirSync(dirname(file), { recursive: true });
  const args = [
    join(root, 'node_modules', 'vitest', 'vitest.mjs'),
    'run',
    ...(files.length === 0 ? [] : [...files, '--passWithNoTests']),
    ...projects.flatMap((name) => ['--project', name]),
    ...(workers === undefined ? [] : [`--maxWorkers=${workers}`]),
    '--reporter=default',
    `--reporter=${join(root, 'scripts', 'checks', 'reporter.mjs')}`,
  ];
  const { code } = await show(process.execPath, args, {
    cwd: root,
    env: { ...env, ...QUIET, [COUNTS_FILE]: file },
    group: true,
  });
  const counts = withCode(readCounts(file), code);
  rmSync(file, { force: true });
  return counts;
}

/**
 * Adds a failure to a run that failed without one.
 * @param {Counts | null} counts null when none were written @param {number} code that the run ended with
 * @returns {Counts}
 */
export function withCode(counts, code) {
  const { passed, failures } = counts ?? { passed: 0, failures: [] };
  const ended = (code !== 0 || !counts) && failures.length === 0;
  return {
    ...counts,
    passed,
    failures: ended ? [`the tests ended with ${code}, and say no more`] : failures,
  };
}

/** @returns {Counts | null} */
function readCounts(/** @type {string} */ file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
}
