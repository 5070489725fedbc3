import type { ConnectionSpec } from './connections';

/** The variables that give etcdctl these certificates and this user. It asks for a password that is null. */
export function identityVariables({
  tls,
  user,
}: Pick<ConnectionSpec<string | null>, 'tls' | 'user'>): Record<string, string> {
  return {
    // Otherwise etcdctl takes a missing CA as "no TLS".
    ...(tls && { ETCDCTL_INSECURE_TRANSPORT: 'false' }),
    ...(tls?.ca && { ETCDCTL_CACERT: tls.ca }),
    ...(tls?.certificate && { ETCDCTL_CERT: tls.certificate }),
    ...(tls?.key && { ETCDCTL_KEY: tls.key }),
    ...(tls?.skipVerify && { ETCDCTL_INSECURE_SKIP_TLS_VERIFY: 'true' }),
    ...(user && { ETCDCTL_USER: user.name }),
    // Passed separately from the name, because etcdctl splits a combined value at the first colon.
    ...(user && user.password !== null && { ETCDCTL_PASSWORD: user.password }),
  };
}

/** Variables of etcdctl that the connection does not set; leftovers from elsewhere would change what etcdctl does. */
export function foreignVariables(own: Readonly<Record<string, string>>): string[] {
  return flags.map((flag) => `ETCDCTL_${flag}`).filter((name) => !(name in own));
}

/** The flags of etcdctl 3.4 to 3.7 that set endpoints and identity (`etcdctl --help`, GLOBAL OPTIONS). */
const flags = [
  'API',
  'CACERT',
  'CERT',
  'DISCOVERY_SRV',
  'DISCOVERY_SRV_NAME',
  'ENDPOINTS',
  'INSECURE_DISCOVERY',
  'INSECURE_SKIP_TLS_VERIFY',
  'INSECURE_TRANSPORT',
  'KEY',
  'PASSWORD',
  'USER',
];
