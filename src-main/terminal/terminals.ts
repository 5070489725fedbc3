import { randomUUID } from 'node:crypto';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { PRIVATE_FILE, PRIVATE_FOLDER } from '../base/files/modes';
import {
  MAX_TERMINALS,
  type TerminalInfo,
  type TerminalOutput,
  type TerminalsState,
} from '@shared/contract/terminal';
import { foreignVariables } from '@shared/contract/identity-variables';
import { Failure } from '../base/failure';
import { assertFolderIsOurs } from '../base/files/own-folder';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { type Shell, userShell } from '../base/programs/shell';
import { conPty } from './conpty';
import { shellEnvironment } from './environment';
import type { GuardedShell } from './guarded-shell';
import { LiveFile } from './live-file';
import { linkPrograms } from './programs';
import type { PtyStart, Size, SpawnPty } from './pty';
import { sessionOf } from './session';
import { shellStart } from './shell-start';
import { Terminal } from './terminal';

export interface TerminalsOptions {
  /** For the shells' start-up files; emptied when opened and at the end. */
  readonly folder: string;
  /** Whether terminals are allowed: see `HostCapabilities`. */
  readonly allowed: boolean;
  /** What a shell for `connection` needs, for `member` only or for all endpoints. Throws NOT_FOUND. */
  readonly shellFor: (connection: ConnectionRef, member: string | null) => Promise<GuardedShell>;
  /** Loads the pseudo-terminal support. Throws TERMINAL_UNAVAILABLE. */
  readonly load: () => Promise<SpawnPty>;
  readonly log: Log;
  /** The process's own by default. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

/** The time from SIGHUP to SIGKILL, for one terminal and for all when the engine ends. Milliseconds. */
const CLOSE_GRACE_MS = 2000;
const ENGINE_GRACE_MS = 1000;

interface Opened {
  readonly info: Omit<TerminalInfo, 'exit'>;
  readonly terminal: Terminal;
  readonly liveNotes: GuardedShell['liveNotes'];
  /** Its folder, and what is kept up to date in it. */
  readonly parts: DisposableStore;
}

/** The terminals of all windows. They end when they are closed, and with the engine. */
export class Terminals implements Disposable {
  readonly #options: TerminalsOptions;
  readonly #state = new LiveValue<TerminalsState>({ terminals: [] });
  readonly #opened = new Map<string, Opened>();
  #opening = 0;
  #next = 1;
  #ended = false;

  private constructor(options: TerminalsOptions) {
    this.#options = options;
  }

  static async open(options: TerminalsOptions): Promise<Terminals> {
    // A crash may have left files.
    await removeStartFiles(options.folder);
    return new Terminals(options);
  }

  get state(): Live<TerminalsState> {
    return this.#state;
  }

  /** How many have a running shell. */
  get running(): number {
    return this.#state.value.terminals.filter(({ exit }) => exit === null).length;
  }

  /** How many have a process beside their shell. Always 0 on Windows, and when the processes cannot be listed. */
  async busy(): Promise<number> {
    const running = [...this.#opened.values()].filter(({ terminal }) => terminal.exit.value === null);
    const sessions = await Promise.all(
      running.map(({ terminal }) => sessionOf(terminal.pid).catch(() => [])),
    );
    return sessions.filter(({ length }) => length > 1).length;
  }

  /** Opens a terminal and returns its ID. For errors see the contract. */
  async create(connection: ConnectionRef, member: string | null, size: Size): Promise<string> {
    this.#check();
    if (this.#opened.size + this.#opening >= MAX_TERMINALS)
      throw new Failure('TOO_MANY_TERMINALS', { limit: MAX_TERMINALS });
    this.#opening++;
    const id = randomUUID();
    const folder = join(this.#options.folder, id);
    const parts = new DisposableStore();
    parts.defer(() => rm(folder, { recursive: true, force: true }));
    try {
      const spawn = await this.#options.load();
      const given = await this.#options.shellFor(connection, member);
      const { shell, start } = await this.#prepare(folder, given, parts);
      if (this.#ended) throw new Failure('TERMINAL_UNAVAILABLE', { reason: { kind: 'closing' } });
      const terminal = new Terminal({ spawn, start, size });
      const info = {
        connection,
        member,
        shell: shell.name,
        etcdctl: given.etcdctl,
        notes: [...given.notes],
        ...conPty(),
      };
      const { liveNotes } = given;
      this.#opened.set(id, { info: { id, number: this.#next++, ...info }, terminal, liveNotes, parts });
      if (liveNotes) parts.add(liveNotes.onChange(() => this.#publish()));
      terminal.exit.onChange(() => this.#publish());
      this.#publish();
      this.#options.log.info('a terminal was opened', { terminal: id, shell: shell.path, pid: terminal.pid });
      return id;
    } catch (error) {
      await parts.dispose();
      throw error;
    } finally {
      this.#opening--;
    }
  }

  async read(id: string, after: number, maxBytes: number, signal?: AbortSignal): Promise<TerminalOutput> {
    return await this.#get(id).terminal.read(after, maxBytes, signal);
  }

  write(id: string, data: Uint8Array): Promise<void> {
    return this.#get(id).terminal.write(data);
  }

  resize(id: string, size: Size): void {
    this.#get(id).terminal.resize(size);
  }

  async restart(id: string, size: Size): Promise<void> {
    await this.#get(id).terminal.restart(size);
  }

  async close(id: string): Promise<void> {
    await this.#end(this.#get(id), CLOSE_GRACE_MS);
  }

  async dispose(): Promise<void> {
    this.#ended = true;
    await Promise.all([...this.#opened.values()].map((each) => this.#end(each, ENGINE_GRACE_MS)));
    await removeStartFiles(this.#options.folder);
  }

  async #end({ info, terminal, parts }: Opened, graceMs: number): Promise<void> {
    this.#opened.delete(info.id);
    this.#publish();
    await terminal.end(graceMs);
    await parts.dispose();
  }

  /** Prepares the environment and files for a shell. */
  async #prepare(
    folder: string,
    given: GuardedShell,
    parts: DisposableStore,
  ): Promise<{ shell: Shell; start: Omit<PtyStart, 'size'> }> {
    const base = this.#options.env ?? process.env;
    const { platform } = process;
    const shell = userShell(base);
    assertFolderIsOurs(folder);
    await mkdir(folder, { recursive: true, mode: PRIVATE_FOLDER });
    const atStart = given.env['ETCDCTL_ENDPOINTS'] ?? '';
    const { log } = this.#options;
    const live = given.endpoints
      ? parts.add(new LiveFile(join(folder, 'endpoints'), atStart, given.endpoints, log))
      : null;
    const lock =
      given.lock && parts.add(new LiveFile(join(folder, 'lock'), given.lock.value, given.lock, log));
    const bin = await linkPrograms(join(folder, 'bin'), { ...given, lock }, live);
    const setting = { bin, env: given.env, unset: foreignVariables(given.env), prompt: given.prompt };
    const { args, env, files } = shellStart(shell, folder, setting, {
      login: platform === 'darwin',
      env: base,
    });
    for (const [name, text] of Object.entries(files))
      await writeFile(join(folder, name), text, { mode: PRIVATE_FILE });
    const own = shellEnvironment(given.env, base, platform);
    return {
      shell,
      start: {
        file: shell.path,
        args,
        env: { ...own, ...withFirst(own, bin, platform), ...env },
        folder: base['HOME'] ?? homedir(),
      },
    };
  }

  #get(id: string): Opened {
    this.#check();
    const found = this.#opened.get(id);
    if (!found) throw new Failure('NOT_FOUND', { what: 'terminal', name: id });
    return found;
  }

  #check(): void {
    if (!this.#options.allowed) throw new Failure('TERMINAL_OFF', {});
  }

  #publish(): void {
    const terminals = [...this.#opened.values()].map(({ info, terminal, liveNotes }) => ({
      ...info,
      notes: [...(liveNotes?.value ?? []), ...info.notes],
      exit: terminal.exit.value,
    }));
    if (!isDeepStrictEqual(terminals, this.#state.value.terminals)) this.#state.value = { terminals };
  }
}

/** null when the system does not list the user, as in containers. */
/** PATH (spelled in any case on Windows) with `bin` first. */
function withFirst(
  env: Readonly<Record<string, string>>,
  bin: string,
  platform: NodeJS.Platform,
): Record<string, string> {
  const name = Object.keys(env).find((each) => each.toUpperCase() === 'PATH') ?? 'PATH';
  const separator = platform === 'win32' ? ';' : ':';
  return { [name]: [bin, env[name]].filter(Boolean).join(separator) };
}

/** Removes the folder of each terminal, and nothing else: `folder` may have been there before, with the user's own files. */
async function removeStartFiles(folder: string): Promise<void> {
  for (const name of await readdir(folder).catch(() => []))
    if (/^[\da-f-]{36}$/.test(name)) await rm(join(folder, name), { recursive: true, force: true });
}
