import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Address } from '@shared/contract/connections';
import type { Disposable } from '../base/lifecycle';
import { isFromThisUser } from './windows-peer';

/** Listens on this machine, and joins each connection to one that `dial` makes. */
export class LocalEnd implements Disposable {
  readonly address: Promise<Address>;
  readonly #dial: (signal: AbortSignal) => Promise<Duplex>;
  readonly #server = createServer({ allowHalfOpen: true, noDelay: true });
  readonly #sockets = new Set<Socket>();

  /** `path` is that of its socket; with null, it takes a loopback port and checks who connects. */
  constructor(path: string | null, dial: (signal: AbortSignal) => Promise<Duplex>) {
    this.#dial = dial;
    this.#server.on('connection', (socket) => void this.#join(socket, path === null));
    this.#server
      .on('error', () => undefined)
      .listen(path === null ? { host: '127.0.0.1', port: 0 } : { path });
    this.address = once(this.#server, 'listening').then(() => {
      const bound = this.#server.address() ?? '';
      return typeof bound === 'string' ? { path: bound } : { host: bound.address, port: bound.port };
    });
  }

  async dispose(): Promise<void> {
    await this.address.catch(() => undefined);
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #join(near: Socket, isPort: boolean): Promise<void> {
    const closed = new AbortController();
    this.#sockets.add(near);
    near.on('error', () => undefined);
    near.once('close', () => {
      this.#sockets.delete(near);
      closed.abort();
    });
    const isAdmitted = !isPort || (await isFromThisUser(near, closed.signal));
    const far = isAdmitted ? await this.#dial(closed.signal).catch(() => null) : null;
    if (far === null || near.destroyed) {
      near.destroy();
      far?.destroy();
      return;
    }
    near.once('close', () => far.destroy());
    far.once('close', () => (far.readableEnded ? near.destroySoon() : near.destroy()));
    near.pipe(far).pipe(near);
  }
}
