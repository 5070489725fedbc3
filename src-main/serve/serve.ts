import { join } from 'node:path';
import { dataFolderPath } from '../base/files/data-folder-path';
import { readStaticFiles } from '../base/host/static-files';
import type { DisposableStore } from '../base/lifecycle';
import type { Engine } from '../engine';
import { startHost } from '../hosting/start-host';
import { headlessHost } from '../hosting/headless-host';
import { startServer } from './server';

export interface ServeOptions {
  /** 0 for any free port. */
  readonly port: number;
  /** An IP address; null when the user chose neither an address nor a port. */
  readonly host: string | null;
  /** Whether pages may open a terminal; anyone with the address then has a shell. */
  readonly terminal: boolean;
}

export interface BrowserHost {
  /** With the token. */
  readonly url: string;
  readonly port: number;
  readonly dataFolder: string;
  /** Pages and commands wait for this. */
  readonly startEngine: () => Promise<Engine>;
}

/** Serves the app to browsers until `store` is disposed of. Fails as `startHost`, and with the system's error for an address. */
export async function startBrowserHost(options: ServeOptions, store: DisposableStore): Promise<BrowserHost> {
  const staticFiles = await readStaticFiles(join(__dirname, '..', 'renderer'));
  const host = headlessHost(__dirname, options.terminal);
  const { folder, log, engine, startEngine } = await startHost(dataFolderPath(), host, store);
  const router = engine.then((started) => started.router);
  // Disposed of before the engine, so that a closing engine gets no more requests.
  const { url, port } = store.add(await startServer({ ...options, router, staticFiles, log }));
  await folder.tellAddress(url);
  return { url, port, dataFolder: folder.path, startEngine };
}
