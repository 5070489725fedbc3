import { isIP } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';

/**
 * The name that a TLS client sends for a host (RFC 6066, section 3). It has no final dot, which etcd refuses. An IP address has
 * no name, and Node 26 throws when it gets one. The certificate is then checked against the option `host`.
 */
export function serverNameOf(host: string): string {
  return isIP(host) ? '' : host.replace(/\.$/, '');
}

/** A DNS name with a final dot, a partial wildcard, or characters that Node quotes. */
const LOOSE_NAME = /^DNS:(?!(?:\*\.)?[^*"]*[^*".]$)/;

/**
 * The `checkServerIdentity` option of every TLS client. As in etcdctl, only a certificate's alternative names count. Node alone
 * would also accept its common name and loose names, which can escape a CA's name constraints.
 */
export function checkServerName(host: string, certificate: PeerCertificate): Error | undefined {
  // Node escapes the commas inside a name.
  const names = certificate.subjectaltname?.split(', ').filter((name) => !LOOSE_NAME.test(name)) ?? [];
  const subject = { ...certificate.subject, CN: '' };
  return checkServerIdentity(host, { ...certificate, subject, subjectaltname: names.join(', ') });
}
