import { StreamDecoder } from '@grpc/grpc-js/build/src/stream-decoder';

/** So many pieces of a message are joined. */
const PIECES = 1024;

/**
 * Makes gRPC join the pieces of a message while it arrives. It keeps each frame in a buffer of its own until the message is
 * whole, and a frame may have a single byte: a message of 40 MB, far below the limit, would fill the memory and end the app.
 */
export function joinSmallFrames(): void {
  const reader = StreamDecoder.prototype;
  const read = Reflect.get(reader, 'write');
  reader.write = function (data) {
    const whole = read.call(this, data);
    // gRPC keeps the pieces of a whole message until the next one begins.
    if (Reflect.get(this, 'readMessageRemaining') === 0) piecesOf(this).length = 0;
    else join(piecesOf(this));
    return whole;
  };
}

/** The pieces of the message that is not whole yet. */
export function piecesOf(reader: StreamDecoder): Buffer[] {
  return Reflect.get(reader, 'readPartialMessage') as Buffer[];
}

/** Joins the last pieces. The first of them is short, unless it was joined before, so no byte is copied twice. */
function join(pieces: Buffer[]): void {
  const first = pieces.at(-PIECES);
  if (first !== undefined && first.length < PIECES) pieces.push(Buffer.concat(pieces.splice(-PIECES)));
}
