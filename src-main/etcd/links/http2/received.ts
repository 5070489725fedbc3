import type { ClientHttp2Stream, IncomingHttpHeaders } from 'node:http2';

/** The headers and trailers of an answer that are read, and the values that gRPC takes without complaint. */
const READ = new Set([':status', 'grpc-status', 'grpc-message']);
const PRINTABLE = /^[ -~]*$/;

/**
 * Drops all other headers before gRPC sees them. It makes a buffer for each comma in a binary header, and 4 kB of
 * compressed headers can hold half a million. It also prints each value that it refuses, control characters included.
 */
export function dropUnreadHeaders(stream: ClientHttp2Stream): void {
  const drop = (headers: IncomingHttpHeaders) => {
    for (const [name, value] of Object.entries(headers))
      if (!READ.has(name) || !PRINTABLE.test(String(value))) Reflect.deleteProperty(headers, name);
  };
  stream.on('response', drop).on('trailers', drop);
}

/**
 * Copies each piece of an answer that is a small part of what was read with it. Node hands out views on up to 64 KiB, and a
 * server can fill the rest with frames that no limit counts: an answer would take up many times its size until it is whole.
 */
export function copySmallPieces(stream: ClientHttp2Stream): void {
  const push = stream.push.bind(stream);
  stream.push = (piece: Buffer | null) => push(piece && alone(piece));
}

function alone(piece: Buffer): Buffer {
  if (piece.buffer.byteLength <= 2 * piece.length) return piece;
  // Not Buffer.from, whose small buffers share a pool.
  const copy = Buffer.allocUnsafeSlow(piece.length);
  copy.set(piece);
  return copy;
}
