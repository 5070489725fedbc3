import { join } from 'node:path';
import { systemErrorCode } from '../base/failure';
import { dataFolderPath } from '../base/files/data-folder-path';
import { startupErrorText } from '../base/host/startup-error';
import { readStaticFiles } from '../base/host/static-files';
import { DisposableStore } from '../base/lifecycle';
import { texts } from '../base/texts';
import type { Engine } from '../engine';
import { endOnSignals, exitCodeOf, fail } from '../hosting/exit';
import { headlessHost } from './host';
import { startHost } from '../hosting/start-host';
import { startServer } from './server';

export interface ServeOptions {
  /** 0 for any free port. */
  readonly port: number;
  /** An IP address; null when the user chose neither an address nor a port. */
  readonly host: string | null;
  /** Whether pages may open a terminal; anyone with the address then has a shell. */
  readonly terminal: boolean;
  /** Whether to print a line for programs after the one for people. */
  readonly json: boolean;
}

/**
 * Makes this process the browser host. Resolves when it has printed its address, and serves until a signal ends the process.
 * If it cannot start, it says why and exits: with 3 when another host uses the data folder, else with 1.
 */
export async function serve(options: ServeOptions): Promise<void> {
  const store = new DisposableStore();
  let engine: Engine | null = null;
  endOnSignals(store, () => {
    if (engine) say(texts.commandLine.stopping(engine.running()));
  });
  try {
    const staticFiles = await readStaticFiles(join(__dirname, '..', 'renderer'));
    const host = headlessHost(__dirname, options.terminal);
    const { folder, log, engine: starting } = await startHost(dataFolderPath(), host, store);
    engine = await starting;
    const { router } = engine;
    // Disposed of before the engine, so that a closing engine gets no more requests.
    const server = store.add(await startServer({ ...options, router, staticFiles, log }));
    if (store.disposed) return;
    await folder.tellAddress(server.url);
    say(texts.commandLine.at(server.url));
    if (process.stdout.isTTY) say(texts.commandLine.howToStop);
    if (options.json) {
      say(JSON.stringify({ url: server.url, port: server.port, pid: process.pid, dataFolder: folder.path }));
    }
  } catch (error) {
    await store.dispose().catch(() => undefined);
    fail(explain(error, options), exitCodeOf(error));
  }
}

function explain(error: unknown, options: ServeOptions): string {
  const code = systemErrorCode(error);
  if (code === 'EADDRINUSE') return texts.start.portTaken(options.port);
  if (code === 'EADDRNOTAVAIL' && options.host !== null) return texts.start.addressElsewhere(options.host);
  return startupErrorText(error);
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}
