import { once } from 'node:events';
import { createServer } from 'node:http';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Log } from '../base/log';
import type { StaticFile } from '../base/host/static-files';
import type { ServedRouter } from '../areas';
import { Access } from './access';
import { capHttpConnections } from './connection-cap';
import { Downloads } from './downloads';
import { refuseUnreadable, requestListener } from './http';
import { listenAt, listenAtNewOrigin } from './listen';
import { serveSockets } from './sockets';

export interface ServerOptions {
  /** Pages load meanwhile, and their sockets wait. The host reports a failure. */
  readonly router: ServedRouter | Promise<ServedRouter>;
  readonly staticFiles: ReadonlyMap<string, StaticFile>;
  /** An IP address; null for an origin of its own on any free port: see `listenAtNewOrigin`. */
  readonly host: string | null;
  /** 0 for any free port. */
  readonly port: number;
  readonly log: Log;
}

export interface RunningServer extends Disposable {
  readonly port: number;
  /** The address with the token, which starts a session. */
  readonly url: string;
}

/**
 * Serves the window and the contract over HTTP. Rejects with Node's error (EADDRINUSE, EACCES) when it cannot
 * listen.
 */
export async function startServer({
  router,
  staticFiles,
  host,
  port,
  log,
}: ServerOptions): Promise<RunningServer> {
  const store = new DisposableStore();
  const server = createServer();
  capHttpConnections(server);
  const place = await (host === null ? listenAtNewOrigin(server) : listenAt(server, host, port));
  store.defer(async () => {
    const closed = once(server, 'close');
    server.close();
    server.closeAllConnections();
    await closed;
  });
  const access = new Access(place);
  const downloads = new Downloads();
  server.on('request', requestListener(staticFiles, { access, downloads, log }));
  server.on('clientError', refuseUnreadable);
  store.add(serveSockets(server, router, { access, downloads, log }));
  return {
    port: place.port,
    url: `${access.origin}/?token=${access.token}`,
    dispose: () => store.dispose(),
  };
}
