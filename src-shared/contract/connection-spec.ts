import type { ConnectionSpec, RemoteConnection } from './connections';

type Settings = Pick<RemoteConnection, 'endpoints' | 'tls' | 'user' | 'roundTripMs'> &
  Pick<ConnectionSpec, 'readOnly'>;

/** The spec of a connection's settings. `password` is dropped when they name no user. */
export function specOf<Password>(
  { endpoints, tls, user, roundTripMs, readOnly = false }: Settings,
  password: Password,
): ConnectionSpec<Password> {
  return { endpoints, tls, user: user === null ? null : { name: user, password }, readOnly, roundTripMs };
}
