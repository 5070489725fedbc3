import type { X509Certificate } from 'node:crypto';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import { peerCertificate } from './peer-certificate';

/**
 * A DNS name with a final dot, a partial wildcard, or characters that Node quotes. Node would match such a name with a host that a
 * CA's name constraints exclude.
 */
const LOOSE_NAME = /^DNS:(?!(?:\*\.)?[^*"]*[^*".]$)/;

/** What `checkServerIdentity` reads of a certificate. */
interface Names {
  /** Empty, so the common name never counts, as in etcdctl. Node would accept forms of it that escape a CA's name constraints. */
  readonly subject: Record<string, never>;
  readonly subjectaltname?: string | undefined;
}

/**
 * Makes `getPeerCertificate` return only a certificate's names, for all TLS connections of the process. Node calls it in each
 * handshake, and the original crashes the process when a key usage has an OID that it cannot print.
 */
export function limitPeerCertificates(): void {
  const known = new WeakMap<TLSSocket, Names>();
  TLSSocket.prototype.getPeerCertificate = function (this: TLSSocket) {
    // In Node 20, `getPeerX509Certificate` returns the certificate only once.
    const names = known.get(this) ?? namesOf(peerCertificate(this));
    if (names) known.set(this, names);
    return (names ?? {}) as PeerCertificate;
  } as TLSSocket['getPeerCertificate'];
}

function namesOf(certificate: X509Certificate | undefined): Names | null {
  if (!certificate) return null;
  // Node escapes the commas inside a name.
  const names = certificate.subjectAltName?.split(', ');
  return { subject: {}, subjectaltname: names?.filter((name) => !LOOSE_NAME.test(name)).join(', ') };
}
