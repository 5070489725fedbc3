import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { stripVTControlCharacters } from 'node:util';

/** How many lines of output are kept to explain a failure. */
const TAIL_LINES = 20;

/**
 * Runs a command to its end without showing its output. `signal` ends it at once, with all that it runs.
 * With `background`, it runs at the lowest priority.
 * @param {string} command @param {string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, shell?: boolean, signal?: AbortSignal, background?: boolean }} [options]
 * @returns {Promise<{ code: number, tail: string, output: string }>} its code (127 when it could not be started)
 * and the end of what it wrote
 */
export function run(command, args, { signal, background = false, ...options } = {}) {
  return new Promise((resolve) => {
    let output = '';
    const take = (/** @type {Buffer} */ chunk) => {
      output = (output + chunk.toString('utf8')).slice(-1_000_000);
    };
    const end = (/** @type {number} */ code) => {
      release();
      signal?.removeEventListener('abort', abort);
      const text = stripVTControlCharacters(output).trim();
      resolve({ code, output: text, tail: text.split('\n').slice(-TAIL_LINES).join('\n') });
    };
    const child = spawn(command, args, { ...options, detached: ownGroup, stdio: ['ignore', 'pipe', 'pipe'] });
    if (background && child.pid !== undefined) lowerPriority(child.pid);
    const { release } = forwardSignals(child);
    const abort = () => {
      if (child.pid !== undefined) kill(ownGroup ? -child.pid : child.pid, 'SIGKILL');
    };
    signal?.addEventListener('abort', abort);
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    child.once('error', (error) => {
      output += error.message;
      end(127);
    });
    child.once('close', (code, by) => end(exitCode(code, by)));
  });
}

/**
 * Runs a command that the user sees. `group`: it is a script that hands no signals on, so all that it runs is told.
 * @param {string} command @param {string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, group?: boolean }} [options]
 * @returns {Promise<{ code: number }>} its exit code (127 when it could not be started)
 */
export function show(command, args, { group = false, ...options } = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { ...options, detached: ownGroup, stdio: 'inherit' });
    const { release } = forwardSignals(child, group);
    const end = (/** @type {number} */ code) => {
      release();
      resolve({ code });
    };
    child.once('error', () => end(127));
    child.once('close', (code, signal) => end(exitCode(code, signal)));
  });
}

function lowerPriority(/** @type {number} */ pid) {
  const lowest = constants.priority.PRIORITY_LOW;
  try {
    setPriority(pid, lowest);
    // Linux first shares the processor among detached groups, and each has its own priority: see "autogroup" in sched(7).
    if (process.platform === 'linux') writeFileSync(`/proc/${pid}/autogroup`, String(lowest));
  } catch {
    // The process has ended, or this kernel has no such groups.
  }
}

/** The exit code that a shell would report: 128 plus the number of a signal. */
function exitCode(/** @type {number | null} */ code, /** @type {NodeJS.Signals | null} */ signal) {
  return code ?? 128 + (signal ? constants.signals[signal] : 0);
}

/**
 * The terminal sends its signals to every process of its group, and npm passes them on as well. A child in its own
 * group gets each once, from us. On Windows signals cannot be passed on, and the console informs all processes.
 */
const ownGroup = process.platform !== 'win32';

/** The same signal again within this time is an echo of the first. */
const ECHO_MS = 500;

const PARENT_CHECK_MS = 500;

/**
 * Passes signals that would end this process on to the child, and waits until the child has ended by itself. So
 * nothing is orphaned, and a cluster is stopped cleanly. A hang-up (the terminal was closed) is passed on as
 * SIGTERM.
 * @returns {{ release: () => void }} `release` stops this
 */
function forwardSignals(/** @type {import('node:child_process').ChildProcess} */ child, group = false) {
  const signals = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);
  let last = -Infinity;
  const forward = (/** @type {NodeJS.Signals} */ signal) => {
    if (!ownGroup || performance.now() - last < ECHO_MS) return;
    last = performance.now();
    const sent = signal === 'SIGHUP' ? 'SIGTERM' : signal;
    if (child.pid !== undefined) kill(group ? -child.pid : child.pid, sent);
  };
  for (const signal of signals) process.on(signal, forward);
  const watch = watchNpm(() => forward('SIGTERM'));
  const release = () => {
    clearInterval(watch);
    for (const signal of signals) process.off(signal, forward);
  };
  return { release };
}

/** Signals a process, or a group by its negative number. One that has ended is no error. */
function kill(/** @type {number} */ pid, /** @type {NodeJS.Signals} */ signal) {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}

/**
 * npm runs this script in a shell, which does not pass on the signal from npm but just ends. All that this process
 * can notice is that it has another parent.
 */
function watchNpm(/** @type {() => void} */ gone) {
  if (!process.env.npm_lifecycle_event) return undefined;
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    gone();
  }, PARENT_CHECK_MS);
  return timer;
}
