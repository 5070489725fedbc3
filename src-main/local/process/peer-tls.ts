/**
 * On Windows, a node listens for the others at a port, where etcd takes Raft's messages from anybody. A
 * self-signed certificate keeps web pages out, because browsers refuse it.
 */
import { connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls';

/** The folder among a node's data where `--peer-auto-tls` saves the certificate. */
export const CERTIFICATE_FOLDER = 'fixtures/peer';

/** A user's flags that would replace that certificate. They have no other use, because the members' peer URLs are plain. */
export const CERTIFICATE_FLAG = /^--?peer-(auto-tls|cert-file|key-file)(=|$)/;

let secureContext: SecureContext | undefined;

/**
 * Connects to that port of 127.0.0.1. The certificate is not checked, because its only job is to make browsers refuse the
 * connection. Fails with an `error` event.
 */
export function dialPeerTls(port: number): TLSSocket {
  // etcd makes a P-521 key, which Electron's BoringSSL does not accept by default.
  secureContext ??= createSecureContext({
    sigalgs: 'ecdsa_secp521r1_sha512:ecdsa_secp384r1_sha384:ecdsa_secp256r1_sha256',
    ecdhCurve: 'X25519:P-256:P-384:P-521',
    ca: [],
  });
  return connect({ port, host: '127.0.0.1', secureContext, rejectUnauthorized: false }).setNoDelay(true);
}
