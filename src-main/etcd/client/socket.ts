import * as net from 'node:net';
import * as tls from 'node:tls';
import type { Credentials } from './credentials';
import { lookup } from './dials/lookups';
import type { DialTarget } from '../endpoint';
import { checkServerName, serverNameOf } from '../tls/server-name';
import { addressFor } from '../way';

/** What it takes to reach any address of a connection, without its user. */
export type Reach = Pick<Credentials, 'security' | 'way'>;

/**
 * A socket to an address of a connection, for whatever is not a gRPC call. It follows the route. With TLS it offers `protocol`,
 * shows our certificate and verifies the address's own name. Fails as `addressFor` does; a socket that fails later closes.
 */
export async function openSocket(
  target: DialTarget,
  reach: Reach,
  protocol: 'h2' | 'http/1.1',
): Promise<net.Socket> {
  const address = await addressFor(target, reach);
  const socket = target.tls
    ? tls.connect({ ...address, lookup, ALPNProtocols: [protocol], ...tlsOptions(target, reach.security) })
    : net.connect({ ...address, lookup });
  // It can fail before the caller has it.
  return socket.setNoDelay().on('error', () => undefined);
}

function tlsOptions({ host }: DialTarget, security: Reach['security']): tls.ConnectionOptions {
  const { context, serverName, skipVerify } = security.attempt();
  const name = serverName ?? host;
  return {
    secureContext: context,
    rejectUnauthorized: !skipVerify,
    checkServerIdentity: (_, certificate) => checkServerName(name, certificate),
    servername: serverNameOf(name),
  };
}
