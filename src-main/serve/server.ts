import { once } from 'node:events';
import { createServer } from 'node:http';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Log } from '../base/log';
import type { SiteFile } from '../base/site';
import type { ServedRouter } from '../areas';
import { Access } from './access';
import { refuseFloods } from './floods';
import { refuseUnreadable, requestListener } from './http';
import { Refusals } from './refusals';
import { serveSockets } from './sockets';
import { limitStrangers, MOST_GUESTS, MOST_KEYLESS, MOST_STRANGERS } from './strangers';

export interface ServerOptions {
  readonly router: ServedRouter;
  readonly site: ReadonlyMap<string, SiteFile>;
  /** An IP address. */
  readonly host: string;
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
 * Connections at the same time, at most: each takes one of the files that the engine may have open. A browser needs about
 * seven for each tab.
 */
const MOST_CONNECTIONS = 500;

/**
 * Serves the window and the contract over HTTP. Rejects with Node's error (EADDRINUSE, EACCES) when it cannot
 * listen.
 */
export async function startServer({ router, site, host, port, log }: ServerOptions): Promise<RunningServer> {
  const store = new DisposableStore();
  const server = createServer({ requireHostHeader: false });
  refuseFloods(server);
  server.maxConnections = MOST_CONNECTIONS;
  server.listen(port, host);
  await once(server, 'listening');
  store.defer(async () => {
    const closed = once(server, 'close');
    server.close();
    server.closeAllConnections();
    await closed;
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  const access = new Access(host, address.port);
  limitStrangers(server, MOST_STRANGERS, (request) =>
    [access.refused(request), access.refusedUpgrade(request)].includes(null),
  );
  limitStrangers(server, MOST_KEYLESS, (request) => access.refusedUpgrade(request) === null);
  limitStrangers(server, MOST_GUESTS, (request) => !access.isAudience(request));
  const refusals = store.add(new Refusals(log));
  server.on('request', requestListener(site, access, refusals, log));
  server.on('clientError', refuseUnreadable);
  store.add(serveSockets(server, router, { access, refusals, log }));
  return {
    port: address.port,
    url: `${access.origin}/?token=${access.token}`,
    dispose: () => store.dispose(),
  };
}
