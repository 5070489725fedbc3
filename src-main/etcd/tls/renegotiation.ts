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

/** Node reads any number of 1xx answers. An honest server sends one or two. */
const MOST_INTERIM = 16;

/** Ends an HTTP request whose server keeps us busy without answering: with TLS handshakes, or with 1xx answers. */
export function refuseBusywork(request: ClientRequest): void {
  let interim = 0;
  request.on('information', () => {
    if (++interim > MOST_INTERIM) request.destroy();
  });
  request.once('socket', (socket) => socket.once('secureConnect', () => refuseRenegotiation(socket)));
}
