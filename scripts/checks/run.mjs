import { say, seconds, StepFailed } from '../steps/say.mjs';
import { CheckFailed, steps } from './catalogue.mjs';
import { Leftovers } from './leftovers.mjs';

/** @typedef {import('./reporter.mjs').Counts & { name: string, result: string, ms: number }} Outcome */

/** How many lines of a failure are repeated below the table: enough for a message and where it came from. */
const LINES_OF_FAILURE = 12;

/** Where a run records the time of every test file. */
export const TIMES_FILE = '.cache/test-times.json';

/** How many of the slowest test files are listed after a run. */
const SLOWEST_SHOWN = 10;

/**
 * Reads the command line: `--long`, the names of steps, and test files or folders (whatever has a slash or a dot).
 * @param {string[]} args
 * @returns {{ steps: import('./catalogue.mjs').Step[], scope: import('./catalogue.mjs').Scope }}
 */
export function planOf(args) {
  const isLong = args.includes('--long');
  const files = args.filter((arg) => /[/\\.]/.test(arg));
  const names = args.filter((arg) => arg !== '--long' && !files.includes(arg));
  const usual = steps.filter(({ runs }) => runs.includes(isLong ? 'long' : 'quick'));
  const wanted = names.length > 0 ? chosen(names) : usual.filter(({ tests }) => tests || files.length === 0);
  const hasTests = wanted.some(({ tests }) => tests);
  return {
    steps: steps.filter((step) => wanted.includes(step) || (hasTests && step.needed)),
    scope: { isLong, files },
  };
}

/**
 * The steps with these names. A name also selects all steps that begin with it (`e2e`).
 * @param {string[]} names
 */
export function chosen(names) {
  const matches = (/** @type {string} */ step, /** @type {string} */ name) =>
    step === name || step.startsWith(`${name}-`);
  const unknown = names.find((name) => !steps.some((step) => matches(step.name, name)));
  if (unknown !== undefined)
    throw new StepFailed(
      `there is no step "${unknown}"`,
      `name some of: ${steps.map((step) => step.name).join(' ')}`,
    );
  return steps.filter((step) => names.some((name) => matches(step.name, name)));
}

/**
 * Runs a step to its end, whatever happens, and returns its outcome.
 * @param {import('./catalogue.mjs').Step} step @param {string} root
 * @param {import('./catalogue.mjs').Scope} scope @param {boolean} background
 * @param {() => boolean} isInterrupted Interrupted tests cannot clean up, so what they leave is no failure.
 * @returns {Promise<Outcome>}
 */
export async function outcomeOf(step, root, scope, background, isInterrupted) {
  const start = performance.now();
  const leftovers = step.tests ? new Leftovers() : null;
  const outcome = await attempt(() =>
    step.run(root, { ...process.env, ...leftovers?.env }, scope, background),
  );
  const left = isInterrupted() ? [] : ((await leftovers?.find()) ?? []);
  await leftovers?.clear();
  for (const line of left) say(step.name, `left behind: ${line}`);
  const failures = [...outcome.failures, ...left.map((line) => `left behind: ${line}`)];
  const result = outcome.result || (failures.length === 0 ? 'ok' : 'failed');
  const ms = performance.now() - start;
  say(step.name, `${result} in ${seconds(ms)}`);
  return { ...outcome, name: step.name, failures, result, ms };
}

/**
 * Runs steps; the outcomes are in the given order. Steps with tests run one after the other. They often wait for etcd,
 * so the checkers run beside them in the background, two at a time. Calls `told` before each step;
 * once it returns true, no further step starts.
 * @param {readonly import('./catalogue.mjs').Step[]} steps
 * @param {(step: import('./catalogue.mjs').Step, background: boolean) => Promise<Outcome>} run @param {() => boolean} told
 */
export async function outcomesOf(steps, run, told) {
  /** @type {Map<import('./catalogue.mjs').Step, Outcome>} */
  const outcomes = new Map();
  const work = async (/** @type {import('./catalogue.mjs').Step[]} */ queue, background = false) => {
    for (let step = queue.shift(); step && !told(); step = queue.shift())
      outcomes.set(step, await run(step, background));
  };
  const suites = steps.filter(({ tests }) => tests);
  const checkers = steps.filter(({ tests, needed }) => !tests && !needed);
  const background = suites.length > 0;
  await work(steps.filter(({ needed }) => needed));
  await Promise.all([work(checkers, background), work(checkers, background), work(suites)]);
  return steps.flatMap((step) => outcomes.get(step) ?? []);
}

/** @param {() => ReturnType<import('./catalogue.mjs').Step['run']>} run */
async function attempt(run) {
  try {
    const counts = await run();
    return typeof counts === 'string'
      ? { passed: 0, failures: [], result: counts }
      : { ...counts, result: '' };
  } catch (error) {
    const why = explain(error);
    process.stdout.write(`${why}\n`);
    return { passed: 0, failures: [why], result: '' };
  }
}

/** @returns {string} */
function explain(/** @type {unknown} */ error) {
  if (error instanceof StepFailed) return `${error.message}\nwhat to do: ${error.todo}`;
  if (error instanceof CheckFailed) return error.message;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/**
 * The slowest test files, the table of all steps, then each failure again, since a long output has scrolled it away,
 * and the counts alone on the last line.
 * @param {readonly Outcome[]} outcomes
 */
export function summary(outcomes) {
  const rows = outcomes.map(({ name, result, ms, passed }) => {
    const count = passed > 0 ? `, ${passed} tests` : '';
    return `${name.padEnd(14)}${seconds(ms).padStart(8)}  ${result}${count}`;
  });
  const failures = outcomes.flatMap(({ name, failures }) =>
    failures.map((failure) => `${name}: ${shortened(failure)}\n`),
  );
  const passed = outcomes.reduce((total, outcome) => total + outcome.passed, 0);
  const steps = outcomes.filter(({ result }) => result === 'ok').length;
  const ok = passed > 0 ? `${passed} passed` : `${steps} ${steps === 1 ? 'step' : 'steps'} ok`;
  return `${slowest(outcomes)}\n${rows.join('\n')}\n\n${failures.join('\n')}\n${ok}, ${failures.length} failed\n`;
}

/**
 * The time of every test file of a run, slowest first.
 * @param {readonly Outcome[]} outcomes
 */
export function fileTimes(outcomes) {
  return outcomes
    .flatMap(({ name, times = [] }) => times.map((time) => ({ step: name, ...time })))
    .sort((a, b) => b.ms - a.ms);
}

function slowest(/** @type {readonly Outcome[]} */ outcomes) {
  const rows = fileTimes(outcomes)
    .slice(0, SLOWEST_SHOWN)
    .map(({ step, file, ms }) => `${step.padEnd(14)}${seconds(ms).padStart(8)}  ${file}\n`);
  return rows.length === 0 ? '' : `\nThe slowest test files (all are in ${TIMES_FILE}):\n${rows.join('')}`;
}

function shortened(/** @type {string} */ text) {
  const lines = text.trim().split('\n');
  return [...lines.slice(0, LINES_OF_FAILURE), ...(lines.length > LINES_OF_FAILURE ? ['...'] : [])].join(
    '\n  ',
  );
}
