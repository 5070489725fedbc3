import { Socket } from 'node:net';

/** More than a Unix socket takes at once (208 KiB on Linux). The system provides only the pages that are used. */
const BUFFER_BYTES = 2 ** 19;

/**
 * Takes over a connection that a server accepted with `pauseOnConnect`, and reads it into one buffer again and again. What `take`
 * gets is overwritten by the next read, so it must copy what it keeps, or pause the socket.
 *
 * Node allocates 64 KiB for each read otherwise, which was a third of the time to pass on a snapshot. It offers `onread` only
 * for new sockets, so the connection moves to one, as it does between processes.
 */
export function readIntoOneBuffer(accepted: Socket, take: (bytes: Buffer) => void): Socket {
  const buffer = Buffer.allocUnsafeSlow(BUFFER_BYTES);
  const callback = (length: number) => {
    take(buffer.subarray(0, length));
    return true;
  };
  const handle: unknown = Reflect.get(accepted, '_handle');
  Reflect.set(accepted, '_handle', null);
  const options = { handle, allowHalfOpen: true, onread: { buffer, callback } };
  // The server counts the connection until the socket that it knows is closed.
  return new Socket(options).once('close', () => accepted.destroy()).resume();
}
