import type { Socket } from 'node:net';
import type { Dial } from './node-dialer';
import { ThrottledPipe } from './throttled-pipe';
import type { ClientTrouble } from './traffic/report';
import type { Tap } from './traffic/tap';

/** Passes a client's bytes to a node and back, unchanged, until either closes. etcd itself refuses web pages here. */
export class ClientConnection {
  /** null for one of Quorate's own connections. */
  #tap: Tap | null;
  readonly #client: Socket;
  readonly #requests: ThrottledPipe;
  readonly #answers: ThrottledPipe;

  constructor(client: Socket, dial: Dial, tap: Tap) {
    this.#client = client;
    this.#tap = tap;
    const node = dial((bytes) => this.#answers.send(bytes));
    // The tap sees both directions on the client's side of any delay, so its times are the client's.
    this.#requests = new ThrottledPipe(client, node);
    this.#answers = new ThrottledPipe(node, client, (bytes) => this.#tap?.received(bytes));
    client.on('data', (bytes: Buffer) => {
      this.#requests.send(bytes);
      this.#tap?.sent(bytes);
    });
    client.on('end', () => this.#requests.end());
    node.on('end', () => this.#answers.end());
    // Not when the node closes: its last answers may still be on their way.
    client.on('finish', () => client.destroy());
    client.on('close', () => node.destroy());
    node.on('error', () => client.destroy());
    for (const event of ['end', 'error']) client.on(event, () => this.#tap?.end('client'));
    client.on('close', () => this.#tap?.end('node'));
  }

  stopReading(): void {
    this.#tap?.end('client');
    this.#tap = null;
  }

  /** Applies a fault from now on, or none (null). */
  disturb(trouble: ClientTrouble | null): void {
    if (trouble?.kind === 'cut') {
      this.reset();
      return;
    }
    for (const pipe of [this.#requests, this.#answers]) pipe.applyRules(trouble);
  }

  reset(): void {
    this.#tap?.end('fault');
    // A socket that is already closing cannot be reset.
    if (this.#client.writableEnded) this.#client.destroy();
    else this.#client.resetAndDestroy();
  }
}
