const BLOCK = /-----BEGIN ((?:RSA |EC )?PRIVATE KEY)-----([A-Za-z\d+/=\s]*)-----END /;

/** How the keys begin that Go's TLS, and so etcd, can use: DER in hex, after the length of the whole. */
const USABLE = [
  // RSA by PKCS #1, and ECDSA by SEC 1.
  '02010[01]02',
  '02010104',
  // PKCS #8 with the identifier of RSA, ECDSA or Ed25519.
  '02010[01]30(?:[0-7].|81..|82....)06(?:092a864886f70d0101|072a8648ce3d0201|032b6570)',
];
const usable = new RegExp(`^30(?:[0-7].|81..|82....)(?:${USABLE.join('|')})`);

/**
 * The first private key of a PEM text, as a PEM text of its own; empty unless it is an unencrypted key of RSA, ECDSA or Ed25519.
 * OpenSSL must see no other kind: it computes the public half while it parses, which takes many seconds for a DSA key of 16 kB.
 */
export function usableKeyIn(pem: string): string {
  const [, label = '', base64 = ''] = BLOCK.exec(pem) ?? [];
  const der = Buffer.from(base64, 'base64');
  if (!usable.test(der.toString('hex', 0, 32))) return '';
  const lines = der.toString('base64').match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}
