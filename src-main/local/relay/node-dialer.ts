import { closeSync, openSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { dialPeerTls } from '../process/peer-tls';
import type { ListenAddress } from './protocol';

/** The most that one read from a node takes. Bytes. */
const READ_BYTES = 64 * 1024;
/** Linux's flag for a descriptor that only names a file; see open(2). */
const O_PATH = 0o10000000;

/**
 * Connects to a node, or fails with an `error` event. The next read may overwrite what `take` gets, so it must copy what it
 * keeps, or pause the socket.
 */
export type Dial = (take: (bytes: Buffer) => void) => Socket;

/** Connects to one address of a node, for as long as its process lives. */
export class NodeDialer {
  readonly #address: ListenAddress;
  #socketFile: number | null = null;

  constructor(address: ListenAddress) {
    this.#address = address;
  }

  readonly dial: Dial = (take) => {
    const address = this.#address;
    // TLS goes on reading for a moment after a pause, so it cannot reuse one buffer.
    if (typeof address === 'object') return dialPeerTls(address.tlsPort).on('data', take);
    // Without `onread`, Node allocates a buffer for each message.
    const buffer = Buffer.allocUnsafe(READ_BYTES);
    const callback = (length: number) => {
      take(buffer.subarray(0, length));
      return true;
    };
    const onread = { buffer, callback };
    if (typeof address === 'number')
      return connect({ port: address, host: '127.0.0.1', noDelay: true, onread });
    if (this.#socketFile !== null) return connect({ path: `/proc/self/fd/${this.#socketFile}`, onread });
    return connect({ path: address, onread }, () => this.#keepOpen(address));
  };

  close(): void {
    if (this.#socketFile !== null) closeSync(this.#socketFile);
    this.#socketFile = null;
  }

  /** A user who has deleted the folder of a running node must still reach it, to save its keys. Only Linux allows that. */
  #keepOpen(path: string): void {
    if (process.platform !== 'linux') return;
    try {
      this.#socketFile ??= openSync(path, O_PATH);
    } catch {
      // The node has ended meanwhile.
    }
  }
}
