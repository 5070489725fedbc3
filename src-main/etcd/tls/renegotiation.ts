import type { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';

/**
 * Ends a connection whose server repeats the TLS handshake; call it after the first one. No etcd does, and HTTP/2 forbids it
 * (RFC 9113, 9.2.1). Node limits it only for servers, and each handshake costs us a signature: a server could take most of a core.
 */
export function refuseRenegotiation(socket: Socket): void {
  // The event works with any TLS library; SSL_OP_NO_RENEGOTIATION is OpenSSL's, and Electron has BoringSSL.
  socket.once('secure', () => socket.destroy());
}

/** `refuseRenegotiation` for the connection of an HTTP request, if it uses TLS. */
export function refuseRenegotiationFor(request: ClientRequest): void {
  request.once('socket', (socket) => socket.once('secureConnect', () => refuseRenegotiation(socket)));
}
