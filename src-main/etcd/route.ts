import type { DialTarget } from './endpoint';

/** Where a TCP connection goes. */
export interface HostPort {
  /** A name or an IP address; an IPv6 address comes without brackets. */
  readonly host: string;
  readonly port: number;
}

/** How to reach the endpoints of a connection. TLS and the names in certificates stay those of the endpoint. */
export type Route =
  /** At their own addresses. */
  | { readonly kind: 'direct' }
  /**
   * Through another address, such as the local end of a tunnel. Called for each new connection; fails with an Error.
   */
  | { readonly kind: 'detour'; readonly placeOf: (endpoint: DialTarget) => Promise<HostPort> };

/** Directly to the endpoint, ignoring any proxy in the environment. */
export const direct: Route = { kind: 'direct' };

/** The start of gRPC's error when a detour could not say where to connect. */
export const NO_WAY = 'No way to the endpoint: ';

/** Where to open a socket for `endpoint`. Fails as the detour does. */
export async function addressFor(route: Route, endpoint: DialTarget): Promise<HostPort> {
  return route.kind === 'detour' ? route.placeOf(endpoint) : { host: endpoint.host, port: endpoint.port };
}
