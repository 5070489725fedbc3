import { setMaxListeners } from 'node:events';
import * as http from 'node:http';
import { connect, type ConnectionOptions } from 'node:tls';
import type { ConnectionSpec } from '@shared/contract/connections';
import { dialTarget } from '../../etcd/endpoint';
import { lookup } from '../../etcd/client/dials/lookups';
import { openSecurity, type Security } from '../../etcd/tls/security';
import { checkServerName, serverNameOf } from '../../etcd/tls/server-name';

/** How etcd starts the listing of a v2 root that has children. No more than this is read. */
const WITH_CHILDREN = '{"action":"get","node":{"dir":true,"nodes":[';

/**
 * Whether an endpoint serves the v2 API and has keys in it. Sends no password; an endpoint that fails, or takes longer than
 * `limitMs`, counts as "no".
 */
export async function hasV2Keys(
  { endpoints, tls }: ConnectionSpec,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  // One for all endpoints: parsing the system's CAs blocks for about 150 ms.
  const security = openSecurity(tls ?? undefined);
  setMaxListeners(0, signal);
  const starts = await Promise.all(
    endpoints.map((endpoint) => startOfRoot(endpoint, security, limitMs, signal)),
  );
  return starts.some((start) => start.startsWith(WITH_CHILDREN));
}

function startOfRoot(
  endpoint: string,
  security: Security,
  limitMs: number,
  signal: AbortSignal,
): Promise<string> {
  const { host, port, tls: isSecure } = dialTarget(endpoint);
  const options = { host, port, path: '/v2/keys', signal, lookup };
  const createConnection = () => connect({ host, port, lookup, ...tlsOptions(security, host) });
  const request = http.get(isSecure ? { ...options, createConnection } : { ...options, agent: false });
  const deadline = setTimeout(() => request.destroy(), limitMs);
  let start = '';
  request.on('response', (answer) =>
    answer.on('data', (part: Buffer) => {
      start += part.toString('latin1');
      if (start.length >= WITH_CHILDREN.length) request.destroy();
    }),
  );
  return new Promise<string>((resolve) => {
    request.on('error', () => resolve(start)).on('close', () => resolve(start));
  }).finally(() => clearTimeout(deadline));
}

function tlsOptions(security: Security, host: string): ConnectionOptions {
  const { context, serverName, skipVerify } = security.attempt();
  return {
    secureContext: context,
    rejectUnauthorized: !skipVerify,
    checkServerIdentity: (_, certificate) => checkServerName(serverName ?? host, certificate),
    servername: serverNameOf(serverName ?? host),
  };
}
