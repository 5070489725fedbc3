import { execFile } from 'node:child_process';
import type { Socket } from 'node:net';
import { numbersIn } from '../../base/programs/proc';
import { socketHolders } from '../process/port-holder';
import type { ProcessEntry } from '../process/process-entry';
import { argumentsOf, processName } from '../process/process-name';
import { systemProcesses } from '../process/system-processes';
import { type Ends, otherEndOf } from './same-user';
import type { ClientProcess } from './traffic/report';

/** Who opened a connection; null when that cannot be found, as for another user's process, or one that has ended. */
export type Opener = ClientProcess | 'quorate' | null;

/** How many of the last clients are tried before all other processes. */
const MAX_LIKELY = 16;
/** Milliseconds. */
const LSOF_WITHIN_MS = 2000;

/** Finds the processes that opened connections. Those that are asked for during a search share the next one. */
export class OpenerFinder {
  /** The process of the engine that was last connected. */
  enginePid: number | null = null;
  readonly #ownScript: string;
  readonly #processes = systemProcesses();
  readonly #asked = new Map<Socket, (opener: Opener) => void>();
  #likely: readonly number[] = [];
  #isSearching = false;

  /** `ownScript` is the file of a helper whose connections are Quorate's, too. */
  constructor(ownScript: string) {
    this.#ownScript = ownScript;
  }

  /** Never fails. */
  readonly find = (socket: Socket): Promise<Opener> =>
    new Promise((resolve) => {
      this.#asked.set(socket, resolve);
      if (!this.#isSearching) void this.#searchAll();
    });

  async #searchAll(): Promise<void> {
    this.#isSearching = true;
    while (this.#asked.size > 0) {
      const asked = [...this.#asked];
      this.#asked.clear();
      const openers = await this.#search(asked.map(([socket]) => socket)).catch(() => []);
      for (const [index, [, resolve]] of asked.entries()) resolve(openers[index] ?? null);
    }
    this.#isSearching = false;
  }

  async #search(sockets: readonly Socket[]): Promise<Opener[]> {
    const pids = await (process.platform === 'linux'
      ? pidsByProc(sockets, this.#likely)
      : pidsByLsof(sockets));
    const found = [...new Set(pids)].filter((pid) => pid !== null);
    this.#likely = [...new Set([...found, ...this.#likely])].slice(0, MAX_LIKELY);
    const entries = await this.#processes.look(found);
    return pids.map((pid) => (pid === null ? null : this.#openerOf(entries.get(pid))));
  }

  #openerOf(entry: ProcessEntry | undefined): Opener {
    if (!entry) return null;
    const isOwn = entry.pid === this.enginePid || argumentsOf(entry).join(' ').includes(this.#ownScript);
    return isOwn ? 'quorate' : { pid: entry.pid, name: processName(entry) };
  }
}

/** After the likely processes it tries the newest, because a new connection is most often a new program's. */
async function pidsByProc(sockets: readonly Ends[], likely: readonly number[]): Promise<(number | null)[]> {
  const ends = await Promise.all(sockets.map(otherEndOf));
  const inodes = ends.flatMap((end) => (end && end.user === process.geteuid?.() ? end.inode : []));
  const known = await socketHolders(inodes, likely);
  const unknown = inodes.filter((inode) => !known.has(inode));
  const all = unknown.length === 0 ? [] : await numbersIn('/proc', () => true);
  const others = await socketHolders(
    unknown,
    all.sort((one, other) => other - one),
  );
  return ends.map((end) => (end && (known.get(end.inode) ?? others.get(end.inode))) ?? null);
}

/** For macOS and the BSDs. */
export async function pidsByLsof(sockets: readonly Ends[]): Promise<(number | null)[]> {
  const ports = new Set(sockets.flatMap(({ localPort }) => localPort ?? []));
  const args = ['-nPw', '-Fpn', `-iTCP:${[...ports].join(',')}`];
  // It also exits with 1 when only one of the ports has no socket.
  const text = await new Promise<string>((resolve) => {
    execFile('lsof', args, { timeout: LSOF_WITHIN_MS }, (_error, stdout) => resolve(stdout));
  });
  // Each process is a line `pPID`, followed by a line `nFROM->TO` for each of its sockets.
  const processes = text.split(/^p/m);
  return sockets.map(({ remotePort = 0, localPort = 0 }) => {
    const line = new RegExp(`:${remotePort}->\\S+:${localPort}$`, 'm');
    const found = processes.find((lines) => line.test(lines));
    return found === undefined ? null : parseInt(found);
  });
}
