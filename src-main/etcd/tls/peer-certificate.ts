import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';

/** The tag of the field `peer` in a session, as OpenSSL and BoringSSL write it (ssl_asn1.c). */
const PEER = 0xa3;

/**
 * The other side's certificate, taken from the TLS session. Node's `getPeerX509Certificate` never frees the rest of the chain,
 * up to 1 MB for each connection (Node 20 and 24), so it is only the fallback.
 */
export function peerCertificate(socket: TLSSocket): X509Certificate | undefined {
  // The socket's own `getSession` puts a header before the DER in Node 26.
  const handle = Reflect.get(socket, '_handle') as Pick<TLSSocket, 'getSession'> | null;
  let fields = firstElement(handle?.getSession() ?? Buffer.alloc(0)).content;
  while (fields.length > 0) {
    const { tag, content, rest } = firstElement(fields);
    // X509Certificate tries PEM first, and would find one that is hidden inside the DER.
    if (tag === PEER) return new X509Certificate(asPem(content));
    fields = rest;
  }
  return socket.getPeerX509Certificate();
}

/** Splits DER after its first element. The rest is always shorter than `der`, unless that is empty. */
function firstElement(der: Buffer) {
  const [tag, size = 0] = der;
  const isShort = size < 0x80;
  const start = 2 + (isShort ? 0 : size - 0x80);
  const end = start + (isShort ? size : der.subarray(2, start).reduce((sum, byte) => sum * 256 + byte, 0));
  return { tag, content: der.subarray(start, end), rest: der.subarray(end) };
}

function asPem(der: Buffer): string {
  const lines = der.toString('base64').replace(/.{1,64}/g, '$&\n');
  return `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`;
}
