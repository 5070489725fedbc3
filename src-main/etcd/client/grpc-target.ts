import { type ChannelCredentials, type ClientOptions, credentials } from '@grpc/grpc-js';
import type { Address } from '@shared/contract/connections';
import type { DialTarget } from '../endpoint';
import type { Security } from '../tls/security';
import { checkServerName } from '../tls/server-name';
import { withValidServerName } from './grpc-patches';

interface GrpcTarget {
  readonly target: string;
  readonly credentials: ChannelCredentials;
  readonly options: ClientOptions;
}

/** A socket that cannot exist, so that no call goes around its route. */
const NOWHERE = 'unix:/dev/null/nowhere';

/**
 * What gRPC needs to reach an endpoint at `address`. Requests and TLS name the endpoint, whatever the address is. While the
 * address is null, every call fails.
 */
export function grpcTarget(dial: DialTarget, address: Address | null, security: Security): GrpcTarget {
  if (!address) return { target: NOWHERE, credentials: credentials.createInsecure(), options: {} };
  const target = targetOf(address);
  const options = { 'grpc.default_authority': dial.authority };
  if (!dial.tls) return { target, credentials: credentials.createInsecure(), options };
  const { context, serverName, skipVerify } = security.attempt();
  const verified = { rejectUnauthorized: !skipVerify, checkServerIdentity: checkServerName };
  return {
    target,
    credentials: withValidServerName(credentials.createFromSecureContext(context, verified)),
    options: { ...options, 'grpc.ssl_target_name_override': serverName ?? dial.host },
  };
}

function targetOf(address: Address): string {
  if ('path' in address) return `unix:${address.path}`;
  return `dns:${address.host.includes(':') ? `[${address.host}]` : address.host}:${address.port}`;
}
