import { type OnReadOpts, Socket } from 'node:net';

/** More than a Unix socket takes at once (208 KiB on Linux). The system provides only the pages that are used. */
const BUFFER_BYTES = 2 ** 19;
/** The buffers of closed connections. Nodes dial a dead peer many times a second, and each dial would leave a megabyte behind. */
const spare: Buffer[] = [];
const MOST_SPARE = 32;

/** A buffer to read into. */
export function borrowBuffer(): Buffer {
  return spare.pop() ?? Buffer.allocUnsafeSlow(BUFFER_BYTES);
}

/** Takes buffers back once all sockets that read into them, or write from them, are closed. */
export function returnBuffers(buffers: readonly Buffer[], sockets: readonly Socket[]): void {
  let open = sockets.length;
  for (const socket of sockets)
    socket.once('close', () => {
      if (--open === 0 && spare.length < MOST_SPARE) spare.push(...buffers);
    });
}

/**
 * Makes a socket read into one buffer again and again; Node allocates 64 KiB for each read otherwise, which was a third of the
 * CPU time to pass on a snapshot. What `take` gets is overwritten by the next read, so it must copy what it keeps, or pause the socket.
 */
export function intoOneBuffer(buffer: Buffer, take: (bytes: Buffer) => void): OnReadOpts {
  const callback = (length: number) => {
    take(buffer.subarray(0, length));
    return true;
  };
  return { buffer, callback };
}

/**
 * The same for a connection that a server accepted with `pauseOnConnect`. Node offers `onread` only for new sockets, so the
 * connection moves to one, as it does between processes.
 */
export function readIntoOneBuffer(accepted: Socket, buffer: Buffer, take: (bytes: Buffer) => void): Socket {
  const handle: unknown = Reflect.get(accepted, '_handle');
  Reflect.set(accepted, '_handle', null);
  const options = { handle, allowHalfOpen: true, onread: intoOneBuffer(buffer, take) };
  // The server counts the connection until the socket that it knows is closed.
  return new Socket(options).once('close', () => accepted.destroy()).resume();
}
