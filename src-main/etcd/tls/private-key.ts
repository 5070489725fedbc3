import { createPrivateKey } from 'node:crypto';

const BLOCK = /-----BEGIN ((?:RSA |EC )?PRIVATE KEY)-----([A-Za-z\d+/=\s]*)-----END /;

/** How the keys begin that Go's TLS, and so etcd, can use: DER in hex, after the length of the whole. */
const USABLE = [
  // RSA by PKCS #1, and ECDSA by SEC 1.
  '02010[01]02',
  '02010104',
  // PKCS #8 with the identifier of RSA, ECDSA or Ed25519.
  '02010[01]30(?:[0-7].|81..|82....)06(?:092a864886f70d010101|072a8648ce3d0201|032b6570)',
];
const usable = new RegExp(`^30(?:[0-7].|81..|82....)(?:${USABLE.join('|')})`);

/** Go's TLS takes RSA keys of up to 8,192 bits. Such a number with its sign, and a whole key with room to spare. Bytes. */
const LONGEST_NUMBER = 1025;
const LONGEST_KEY = 6000;

/**
 * The first private key of a PEM text, as a PEM text of its own; empty unless it is an unencrypted key of RSA, ECDSA or Ed25519.
 * OpenSSL must see no other kind: it computes the public half while it parses, which takes many seconds for a DSA key of 16 kB.
 */
export function usableKeyIn(pem: string): string {
  const [, label = '', base64 = ''] = BLOCK.exec(pem) ?? [];
  const der = Buffer.from(base64, 'base64');
  if (der.length > LONGEST_KEY || !usable.test(der.toString('hex', 0, 32))) return '';
  const lines = der.toString('base64').match(/.{1,64}/g) ?? [];
  return [`-----BEGIN ${label}-----`, ...lines, `-----END ${label}-----`, ''].join('\n');
}

/**
 * Fails unless a PEM text has a usable key that signs quickly. OpenSSL does not check that the private numbers of an RSA key fit
 * its modulus: with numbers of 2 kB, each handshake blocks the event loop for seconds.
 */
export function checkKey(pem: string): void {
  const key = createPrivateKey(usableKeyIn(pem));
  if (key.asymmetricKeyType !== 'rsa') return;
  if (longestNumberIn(key.export({ type: 'pkcs1', format: 'der' })) > LONGEST_NUMBER) throw new RangeError();
}

const SEQUENCE = 0x30;

/** The length of the longest number in valid DER that has only numbers and sequences (X.690, 8.1.3). Bytes. */
function longestNumberIn(der: Buffer): number {
  let longest = 0;
  for (let at = 0; at < der.length;) {
    const [tag, first] = [der.readUInt8(at), der.readUInt8(at + 1)];
    const more = Math.max(0, first - 0x80);
    const length = more === 0 ? first : der.readUIntBE(at + 2, more);
    at += 2 + more;
    if (tag === SEQUENCE) continue;
    longest = Math.max(longest, length);
    at += length;
  }
  return longest;
}
