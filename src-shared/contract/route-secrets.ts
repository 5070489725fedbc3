import type { RouteSettings, SshHost } from './routes';

/** A secret that a route can use. */
export interface RouteSecret {
  /** What it is stored under. The name includes the host and the user, so an edit never sends a password elsewhere. */
  readonly name: string;
  /** A passphrase is needed only for an encrypted key. */
  readonly kind: 'password' | 'passphrase';
}

type Proxy = Extract<RouteSettings, { kind: 'socks5' | 'http-proxy' }>;

/** The secret of one SSH host; null when its agent signs in. */
export function sshSecret({ host, port, user, signIn, keyFile }: SshHost): RouteSecret | null {
  if (signIn === 'agent') return null;
  if (signIn === 'password') return { name: `ssh-password:${user}@${host}:${port ?? ''}`, kind: 'password' };
  return { name: `ssh-passphrase:${(signIn === 'key' ? keyFile : null) ?? ''}`, kind: 'passphrase' };
}

/** The secret of a proxy; null when it has no user. */
export function proxySecret({ host, port, user }: Proxy): RouteSecret | null {
  return user === '' ? null : { name: `proxy-password:${user}@${host}:${port}`, kind: 'password' };
}

/** The names of all secrets that a route can use. */
export function routeSecretNames(route: RouteSettings): string[] {
  if (route.kind === 'ssh')
    return [...new Set([...route.jumps, route.server].flatMap((host) => sshSecret(host)?.name ?? []))];
  const secret = route.kind === 'socks5' || route.kind === 'http-proxy' ? proxySecret(route) : null;
  return secret ? [secret.name] : [];
}
