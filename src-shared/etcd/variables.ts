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
