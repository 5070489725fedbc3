import { isIP } from 'node:net';

/**
 * The name that a TLS client sends for a host (RFC 6066, section 3). It has no final dot, which etcd refuses. An IP address has
 * no name, and Node 26 throws when it gets one. The certificate is then checked against the option `host`.
 */
export function serverNameOf(host: string): string {
  return isIP(host) ? '' : host.replace(/\.$/, '');
}
