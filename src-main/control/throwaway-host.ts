import type { ChildProcess } from 'node:child_process';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { dataFolderPath } from '../base/files/data-folder-path';
import type { Disposable } from '../base/lifecycle';
import { Launcher } from '../base/programs/launcher';
import { RUN_VARIABLE } from '../base/programs/run-variable';
import { language, texts } from '../base/texts';
import type { EngineClient } from './client';
import { removeThrowaway } from './remove-throwaway';
import { EngineUnavailable } from './unavailable';

/** Its engine runs already, so only a host that hangs takes this long. Milliseconds. */
const GREETS_WITHIN_MS = 20_000;

/**
 * A host with a temporary data folder, which belongs to this process. When its stdin closes, as it does however this process
 * ends, it kills its nodes and the command, and deletes the folder.
 */
export class ThrowawayHost implements Disposable {
  readonly folder = resolve(tmpdir(), `quorate-run-${Math.random().toString(36).slice(2, 12)}`);
  readonly #process: ChildProcess;
  readonly #ready: Promise<boolean>;
  readonly #ended: Promise<unknown>;
  #said = '';
  #known: readonly number[] = [];
  #disposal: Promise<void> | undefined;

  /** Starts the host, which loads while this process goes on. `build` is the `out` folder. */
  constructor(build = join(__dirname, '..')) {
    const host = new Launcher(build).detached('throwaway', {
      args: [this.folder, dataFolderPath()],
      stdio: ['pipe', 'pipe', 'pipe'],
      env: {
        [RUN_VARIABLE]: this.folder,
        QUORATE_LANG: language,
        // These are for the user's program: its loaders would fail here, and certificates take time to read.
        NODE_OPTIONS: undefined,
        NODE_EXTRA_CA_CERTS: undefined,
      },
    });
    this.#process = host;
    host.on('error', ({ message }) => (this.#said = texts.start.failed(message)));
    host.stdin?.on('error', () => undefined);
    host.stderr?.setEncoding('utf8').on('data', (text: string) => (this.#said ||= text.trim()));
    this.#ended = new Promise((done) => host.once('close', done));
    this.#ready = new Promise((done) => {
      host.stdout?.once('data', () => done(true));
      host.once('close', () => done(false));
    });
    host.ref();
  }

  /** Lets this process end while the host runs. */
  unref(): void {
    this.#process.unref();
    for (const pipe of this.#process.stdio) if (pipe instanceof Socket) pipe.unref();
  }

  /** Waits for the engine. Throws `EngineUnavailable`. */
  async connect(): Promise<EngineClient> {
    const [{ clientOn }, { dialHost }] = await Promise.all([import('./client'), import('./dial')]);
    const found =
      (await this.#ready) && (await dialHost(this.folder, 'command', AbortSignal.timeout(GREETS_WITHIN_MS)));
    if (!found) throw new EngineUnavailable(this.#said || texts.control.throwawayEnded);
    found.socket.unref();
    return clientOn(found.socket, texts.control.throwawayEnded);
  }

  /** Names the command's processes that may lack the mark: see `killMarked`. Replaces the earlier list. */
  setProcesses(pids: readonly number[]): void {
    this.#known = pids;
    this.#process.stdin?.write(`${pids.join(' ')}\n`);
  }

  /** Resolves when nothing is left. */
  dispose(): Promise<void> {
    this.#disposal ??= this.#remove();
    return this.#disposal;
  }

  async #remove(): Promise<void> {
    this.#process.stdin?.end();
    await this.#ended;
    // The host itself was killed.
    if (this.#process.exitCode !== 0) await removeThrowaway(this.folder, this.#known);
  }
}
