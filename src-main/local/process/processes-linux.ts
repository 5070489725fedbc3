import { readFileSync, readlinkSync, statSync } from 'node:fs';
import { systemErrorCode } from '../../base/failure';
import { numbersIn } from '../../base/programs/proc';
import type { ProcessEntry } from './process-entry';
import type { ProcessTable } from './process-table';

/** USER_HZ, the unit of start times in /proc, is 100 on every Linux that Node runs on (proc(5), sysconf(3)). */
const TICKS_PER_SECOND = 100;
const NOT_OURS: ReadonlySet<string> = new Set(['ENOENT', 'ESRCH', 'EACCES', 'EPERM']);

/** How long the rest of an entry holds, while its process has the same name, start and state. Milliseconds. */
const HOLDS_MS = 2000;

type ReadText = (path: string) => string;

/**
 * /proc. It is memory, not disk, so a process is read synchronously (about 50 µs): nothing else runs between a
 * look and the signal that follows it.
 */
export class LinuxProcesses implements ProcessTable {
  readonly intervalMs = 200;
  readonly #readText: ReadText;
  #watched = new Map<number, { readonly sign: string; readonly at: number; readonly entry: ProcessEntry }>();

  /** `readText` reads a file of /proc as text. */
  constructor(readText: ReadText = (path) => readFileSync(path, 'utf8')) {
    this.#readText = readText;
  }

  async list(): Promise<readonly ProcessEntry[]> {
    // Other users can have thousands of command lines of a megabyte each.
    const isEtcd = (pid: number) =>
      this.#isOurs(pid) && (this.#read(pid, 'cmdline') ?? '').includes('--data-dir=');
    return (await numbersIn('/proc', isEtcd)).flatMap((pid) => this.#entryOf(pid) ?? []);
  }

  look(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessEntry>> {
    const entries = pids.flatMap((pid) => this.#entryOf(pid) ?? []);
    return Promise.resolve(new Map(entries.map((entry) => [entry.pid, entry])));
  }

  /** Reads one file for a process that has not changed, in place of four. */
  glance(pids: readonly number[]): ReadonlyMap<number, ProcessEntry> {
    const [before, at] = [this.#watched, performance.now()];
    this.#watched = new Map();
    for (const pid of pids) {
      const text = this.#read(pid, 'stat') ?? '';
      const sign = JSON.stringify([text.slice(0, text.lastIndexOf(')')), parseStat(text)]);
      const known = before.get(pid);
      const holds = known?.sign === sign && at - known.at < HOLDS_MS;
      const entry = holds ? known.entry : this.#entryOf(pid);
      if (entry) this.#watched.set(pid, holds ? known : { sign, at, entry });
    }
    return new Map([...this.#watched].map(([pid, { entry }]) => [pid, entry]));
  }

  worksElsewhere(pid: number, folder: string): boolean {
    try {
      const [its, now] = [statSync(`/proc/${pid}/cwd`), statSync(folder, { throwIfNoEntry: false })];
      return its.ino !== now?.ino || its.dev !== now.dev;
    } catch {
      // A process that ended meanwhile, or a folder that may not be looked at, proves nothing.
      return false;
    }
  }

  #isOurs(pid: number): boolean {
    return parseUser(this.#read(pid, 'status') ?? '') === process.getuid?.();
  }

  #entryOf(pid: number): ProcessEntry | null {
    const stat = parseStat(this.#read(pid, 'stat') ?? '');
    if (!stat || !this.#isOurs(pid)) return null;
    return {
      pid,
      startTime: stat.startTicks,
      startedAt: new Date(bootTimeMs() + (Number(stat.startTicks) * 1000) / TICKS_PER_SECOND).toISOString(),
      state: stat.state,
      executable: executableOf(pid),
      command: { kind: 'arguments', all: parseCommandLine(this.#read(pid, 'cmdline') ?? '') },
    };
  }

  /**
   * Null when the process does not exist (any more), or belongs to another user and is hidden by the system
   * (`hidepid`, see proc(5)), so it is not ours. Any other error must not count as its end.
   */
  #read(pid: number, file: string): string | null {
    try {
      return this.#readText(`/proc/${pid}/${file}`);
    } catch (error) {
      if (NOT_OURS.has(systemErrorCode(error) ?? '')) return null;
      throw error;
    }
  }
}

/** State and start time from `/proc/PID/stat`, fields 3 and 22 in proc(5); null when the text is something else. */
export function parseStat(text: string): { state: ProcessEntry['state']; startTicks: string } | null {
  // The second field, in parentheses, is the command's name and may contain anything.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  const [letter] = fields;
  const startTicks = fields[19];
  if (letter === undefined || startTicks === undefined) return null;
  return { state: stateOf(letter), startTicks };
}

/** `T` is stopped by a signal, `t` by a debugger; `Z` and `X` are dead. All other states can run. */
function stateOf(letter: string): ProcessEntry['state'] {
  if (letter === 'T' || letter === 't') return 'paused';
  return letter === 'Z' || letter === 'X' ? 'ended' : 'running';
}

/** The ID of the user who started the process, from `/proc/PID/status`; null when the text is something else. */
export function parseUser(text: string): number | null {
  // The first line has a name that the process chooses. The kernel escapes a line feed there, but no other line break.
  const [, uid] = /\nUid:\s+(\d+)/.exec(text) ?? [];
  return uid === undefined ? null : Number(uid);
}

/** The arguments from `/proc/PID/cmdline`, each terminated by a NUL. */
export function parseCommandLine(text: string): string[] {
  const all = text.split('\0');
  return all.at(-1) === '' ? all.slice(0, -1) : all;
}

/** When the system started, in milliseconds since 1970; `/proc/stat` has whole seconds. */
export function parseBootTime(text: string): number {
  return Number(/^btime (\d+)$/m.exec(text)?.[1] ?? 0) * 1000;
}

let bootTime: number | null = null;

function bootTimeMs(): number {
  return (bootTime ??= parseBootTime(readFileSync('/proc/stat', 'utf8')));
}

/** Null for a process that is ending. */
function executableOf(pid: number): string | null {
  try {
    return readlinkSync(`/proc/${pid}/exe`);
  } catch {
    return null;
  }
}
