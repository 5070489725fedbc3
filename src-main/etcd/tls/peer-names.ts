import type { X509Certificate } from 'node:crypto';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import { peerCertificate } from './peer-certificate';

/** What `checkServerIdentity` reads of a certificate. */
interface Names {
  readonly subject: { readonly CN?: readonly string[] };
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
  // Node would accept the common name beside a list of IP addresses.
  const names = certificate.subjectAltName === undefined ? commonNames(certificate) : [];
  const subject = names.length === 0 ? {} : { CN: names };
  return { subject, subjectaltname: certificate.subjectAltName };
}

/** The common names of a certificate's subject; usually one. */
export function commonNames(certificate: X509Certificate): string[] {
  // Node has no text for an empty subject.
  const subject = certificate.subject as string | undefined;
  // One line for each part, or " + " between them. A backslash escapes a character, or a control's code (RFC 2253).
  return (subject ?? '')
    .split(/\n| \+ /)
    .filter((part) => part.startsWith('CN='))
    .map((part) =>
      part
        .slice('CN='.length)
        .replaceAll(/\\(?:([\dA-F]{2})|(.))/gs, (_, code?: string, character?: string) =>
          code === undefined ? (character ?? '') : String.fromCharCode(parseInt(code, 16)),
        ),
    );
}
