import { join } from 'node:path';
import { dataFolderPath, openDataFolder } from '../base/files/data-folder';
import { errorText, Failure, systemErrorCode } from '../base/failure';
import { DisposableStore } from '../base/lifecycle';
import { fileLog } from '../base/files/file-log';
import { withRateLimit } from '../base/log';
import { readStaticFiles } from '../base/host/static-files';
import { startupErrorText } from '../base/host/startup-error';
import { texts } from '../base/texts';
import { logUncaughtErrors } from '../base/host/uncaught-errors';
import { disposeWhenStarted, type Engine, startEngine } from '../engine';
import { SettingsStore } from '../settings/settings';
import { headlessHost } from './host';
import { parseOptions, type ServeOptions } from './options';
import { startServer } from './server';

/** Exit codes: 2 for a wrong command line, 3 when another host uses the data folder, 1 for anything else. */
const WRONG_USAGE = 2;
const FOLDER_TAKEN = 3;

async function serve(options: ServeOptions): Promise<void> {
  const store = new DisposableStore();
  let engine: Engine | null = null;
  endOnSignals(store, () => {
    if (engine) say(texts.commandLine.stopping(engine.running()));
  });
  try {
    const folder = store.add(await openDataFolder(dataFolderPath(), 'serve'));
    const log = withRateLimit(fileLog(join(folder.path, 'log', 'engine.log')));
    logUncaughtErrors(log);
    const staticFiles = await readStaticFiles(join(__dirname, '..', 'renderer'));
    const host = headlessHost(__dirname, options.terminal);
    const settings = new SettingsStore(folder.path, log);
    const starting = startEngine({ dataFolder: folder.path, settings, host, log });
    store.add(disposeWhenStarted(starting));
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
    fail(explain(error, options), isLocked(error) ? FOLDER_TAKEN : 1);
  }
}

/** What a shell reports of a program that Ctrl+C ended. */
const INTERRUPTED = 130;
/** A signal that goes to several processes arrives twice within this time, because `npm start` passes it on. Milliseconds. */
const ECHO_MS = 500;

/**
 * The first of these signals ends cleanly, and `stopping` says so. Ending at once leaves the nodes running, so only
 * a later Ctrl+C does that. SIGHUP comes when the terminal is closed.
 */
function endOnSignals(store: DisposableStore, stopping: () => void): void {
  let endingSince: number | null = null;
  const end = (signal: NodeJS.Signals) => {
    if (endingSince !== null) {
      if (signal === 'SIGINT' && performance.now() - endingSince > ECHO_MS) process.exit(INTERRUPTED);
      return;
    }
    endingSince = performance.now();
    stopping();
    store.dispose().then(
      () => process.exit(0),
      (error: unknown) => fail(errorText(error), 1),
    );
  };
  process.on('SIGHUP', end);
  process.on('SIGINT', end);
  process.on('SIGTERM', end);
}

function isLocked(error: unknown): boolean {
  return error instanceof Failure && error.code === 'DATA_FOLDER_LOCKED';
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

function fail(line: string, code: number): never {
  process.stderr.write(`${line}\n`);
  process.exit(code);
}

const asked = parseOptions(process.argv.slice(2));
if (asked.kind === 'help') say(texts.commandLine.usage);
else if (asked.kind === 'wrong') fail(`${asked.reason}\n\n${texts.commandLine.usage}`, WRONG_USAGE);
else void serve(asked.options);
