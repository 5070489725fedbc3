import type { ConnectionSpec, RemoteConnection } from './connections';

type Settings = Pick<RemoteConnection, 'endpoints' | 'tls' | 'user' | 'roundTripMs'> &
  Pick<ConnectionSpec, 'access' | 'namespace' | 'route'>;

/** The spec of a connection's settings. `password` is dropped when they name no user. */
export function specOf<Password>(
  { endpoints, tls, user, roundTripMs, access, namespace, route }: Settings,
  password: Password,
): ConnectionSpec<Password> {
  return {
    endpoints,
    tls,
    user: user === null ? null : { name: user, password },
    roundTripMs,
    ...(access && { access }),
    ...(namespace && { namespace }),
    ...(route && route.kind !== 'direct' && { route }),
  };
}

/** Whether an endpoint's URL asks for TLS. */
export function hasTls(endpoint: string): boolean {
  return /^(?:https|unixs):/.test(endpoint);
}
