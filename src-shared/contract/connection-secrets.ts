import type { RemoteConnection } from './connections';
import { routeSecretNames } from './route-secrets';
import type { RouteSettings } from './routes';

/** The name of the secret that decrypts `tls.key`. */
export const CLIENT_KEY_PASSPHRASE = 'client-key-passphrase';

/** The name of the password for sudo on a route's SSH host. It includes the host, so an edit never sends the password elsewhere. */
export function sudoSecretName(route: RouteSettings): string {
  return `sudo-password:${farEndOf(route)}`;
}

/** The names of the secrets that settings can use, besides the password of their etcd user. */
export function secretNamesOf({ route, tls }: Pick<RemoteConnection, 'route' | 'tls'>): string[] {
  const ofTls = tls.preset ? [sudoSecretName(route)] : tls.key === null ? [] : [CLIENT_KEY_PASSPHRASE];
  return [...routeSecretNames(route), ...ofTls];
}

type Destination = Pick<RemoteConnection, 'endpoints' | 'route' | 'tls'>;

/**
 * The endpoints of `changed` that the password of `saved` was not saved for. These are all of them when the route ends
 * elsewhere, or when servers are no longer verified.
 */
export function newRecipients(saved: Destination, changed: Destination): string[] {
  const isElsewhere =
    farEndOf(saved.route) !== farEndOf(changed.route) || (changed.tls.skipVerify && !saved.tls.skipVerify);
  return changed.endpoints.filter((endpoint) => isElsewhere || !saved.endpoints.includes(endpoint));
}

/** Where a route ends, which decides what the endpoints' addresses mean. */
function farEndOf(route: RouteSettings): string {
  if (route.kind === 'direct') return '';
  if (route.kind === 'kubectl') return `${route.context}/${route.namespace}/${route.pod}`;
  const { user, host, port } = route.kind === 'ssh' ? route.server : route;
  return `${user}@${host}:${port ?? ''}`;
}
