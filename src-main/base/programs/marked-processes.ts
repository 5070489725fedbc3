import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { RUN_VARIABLE } from './run-variable';

export interface MarkedProcess {
  readonly pid: number;
  readonly parent: number;
  /** Whether it has ended, and only waits for its parent to notice. */
  readonly isZombie: boolean;
  /** `other` is for another run, which ends its processes by itself. */
  readonly mark: 'own' | 'other' | 'none';
}

/** A process that waits for a disk or a network drive cannot be killed meanwhile. Milliseconds. */
const GIVE_UP_MS = 5000;
const LOOK_MS = 5;

/**
 * Kills the processes with the mark of `folder`, the `known` ones, and their descendants, and waits until they are gone. Spares
 * this process, and blocks it meanwhile. Windows shows no environment of another process, so there it reaches only the trees of the known.
 */
export async function killMarked(folder: string, known: readonly number[]): Promise<void> {
  if (process.platform === 'win32') {
    for (const pid of known) spawnSync('taskkill', ['/T', '/F', '/PID', String(pid)], { windowsHide: true });
    return;
  }
  const deadline = performance.now() + GIVE_UP_MS;
  let left = known;
  // A process can start another one between the look and the kill.
  while (performance.now() < deadline) {
    const found = toKill(list(folder), left, process.pid).filter(({ pid }) => kill(pid));
    if (found.length === 0) return;
    left = found.map(({ pid }) => pid);
    // Given time, an engine in this process would replace its relay. So the event loop turns only to reap the zombies.
    if (found.every(({ isZombie }) => isZombie)) await setImmediate();
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LOOK_MS);
  }
}

/** The PIDs that `killMarked` would find now, but not once their parents have ended. */
export function unmarkedDescendants(folder: string, known: readonly number[]): number[] {
  if (process.platform === 'win32') return [];
  const found = toKill(list(folder), known, process.pid);
  return found.filter(({ pid, mark }) => mark === 'none' && !known.includes(pid)).map(({ pid }) => pid);
}

/** The marked and the `known` processes, with their descendants. A zombie counts only if `self` has yet to reap it. */
export function toKill(
  all: readonly MarkedProcess[],
  known: readonly number[],
  self: number,
): MarkedProcess[] {
  const others = all.filter(({ pid, parent, isZombie }) => pid !== self && (!isZombie || parent === self));
  const found = new Set(others.filter(({ pid, mark }) => mark === 'own' || known.includes(pid)));
  // The loop also visits what it adds.
  for (const { pid } of found)
    for (const child of others) if (child.parent === pid && child.mark === 'none') found.add(child);
  return [...found];
}

/** False for a process that is gone, or another user's. */
function kill(pid: number): boolean {
  try {
    return process.kill(pid, 'SIGKILL');
  } catch {
    return false;
  }
}

/** `environment` has `separator` before and after each variable. */
function markIn(environment: string, separator: string, folder: string): MarkedProcess['mark'] {
  const name = `${separator}${RUN_VARIABLE}=`;
  if (environment.includes(`${name}${folder}${separator}`)) return 'own';
  return environment.includes(name) ? 'other' : 'none';
}

function list(folder: string): MarkedProcess[] {
  return process.platform === 'linux' ? listInProc(folder) : listByPs(folder);
}

/** Leaves out the processes that are older than this one, which made the mark. */
function listInProc(folder: string): MarkedProcess[] {
  const since = statOf('self').start;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      const { start, ...stat } = statOf(pid);
      if (start < since) return [];
      return { ...stat, pid: Number(pid), mark: markIn(`\0${textOf(`/proc/${pid}/environ`)}`, '\0', folder) };
    });
}

/** See proc_pid_stat(5). The name before these fields can hold any character. */
function statOf(pid: string) {
  const text = textOf(`/proc/${pid}/stat`);
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return { isZombie: fields[0] === 'Z', parent: Number(fields[1]), start: Number(fields[19] ?? 0) };
}

/** Empty for a process that is gone, or another user's. */
function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/** As on macOS, where -E adds the environment to the command. `ps` gets no variables, or it would find itself. */
function listByPs(folder: string): MarkedProcess[] {
  const { stdout } = spawnSync('/bin/ps', ['-xEww', '-o', 'pid=,ppid=,stat=,command='], {
    env: { LC_CTYPE: 'UTF-8' },
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return [...stdout.matchAll(/^ *(\d+) +(\d+) +(\S)(.*)$/gm)].map(([, pid, parent, state, rest = '']) => ({
    pid: Number(pid),
    parent: Number(parent),
    isZombie: state === 'Z',
    mark: markIn(`${rest} `, ' ', folder),
  }));
}
