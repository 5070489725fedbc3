import * as net from 'node:net';
import * as tls from 'node:tls';
import type { Credentials } from './client/credentials';
import { lookup } from './client/dials/lookups';
import type { DialTarget } from './endpoint';
import { checkServerName, serverNameOf } from './tls/server-name';
import { addressFor } from './way';

/** What it takes to reach any address of a connection, without its user. */
export type Reach = Pick<Credentials, 'security' | 'way'>;

/**
 * A socket to an address of a connection, for whatever is not a gRPC call. It follows the route. With TLS it offers `protocol`,
 * shows our certificate and verifies the address's own name. Fails as `addressFor` does; the socket reports later errors.
 */
export async function openSocket(
  target: DialTarget,
  reach: Reach,
  protocol: 'h2' | 'http/1.1',
): Promise<net.Socket> {
  const address = await addressFor(target, reach);
  if (!target.tls) return net.connect({ ...address, lookup });
  const { context, serverName, skipVerify } = reach.security.attempt();
  const name = serverName ?? target.host;
  return tls.connect({
    ...address,
    lookup,
    secureContext: context,
    ALPNProtocols: [protocol],
    rejectUnauthorized: !skipVerify,
    checkServerIdentity: (_, certificate) => checkServerName(name, certificate),
    servername: serverNameOf(name),
  });
}
