import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';

/** A link's delay in each direction, in milliseconds, and what it carries in each direction a second. */
export interface Slowness {
  readonly delayMs: number;
  readonly bytesPerSecond: number;
  /** So many bytes arrive at once, as through a tunnel. */
  readonly packetBytes?: number;
}

/** Stands between clients and one port, and can cut, hold or slow down the traffic. */
export class TcpProxy {
  readonly #server: Server;
  #target: number;
  readonly #pairs = new Set<readonly [Socket, Socket]>();
  #refuses = false;
  #held = false;
  #slowness: Slowness | null = null;
  #garbled: RegExp | null = null;

  private constructor(server: Server, target: number) {
    this.#server = server;
    this.#target = target;
    server.on('connection', (client) => this.#join(client));
  }

  /** Listens on a port of 127.0.0.1: any free one unless told. */
  static async open(target: number, port = 0): Promise<TcpProxy> {
    const server = createServer();
    server.listen(port, '127.0.0.1');
    await once(server, 'listening');
    return new TcpProxy(server, target);
  }

  get url(): string {
    const address = this.#server.address();
    if (address === null || typeof address === 'string') throw new Error('the proxy has no port');
    return `http://127.0.0.1:${address.port}`;
  }

  /** Breaks open connections and refuses new ones, until `heal`. */
  cut(): void {
    this.#refuses = true;
    for (const pair of this.#pairs) for (const socket of pair) socket.destroy();
  }

  /** Keeps open connections and refuses new ones, until `heal`. */
  refuseNew(): void {
    this.#refuses = true;
  }

  /** Passes nothing on in either direction and reports nothing, like a hung machine, until `heal`. */
  hold(): void {
    this.#held = true;
    for (const pair of this.#pairs) for (const socket of pair) socket.pause();
  }

  /** Breaks open connections. From now on, leads to another port. */
  redirect(target: number): void {
    this.#target = target;
    for (const pair of this.#pairs) for (const socket of pair) socket.destroy();
  }

  /** Keeps open connections, and leads new ones to another port, as a load balancer does. */
  balanceTo(target: number): void {
    this.#target = target;
  }

  heal(): void {
    this.#refuses = false;
    this.#held = false;
    for (const pair of this.#pairs) for (const socket of pair) socket.resume();
  }

  /** Slows down what comes from now on, also on open connections. */
  slow(slowness: Slowness): void {
    this.#slowness = slowness;
  }

  /** Overwrites the last byte of the next match in what a client sends. */
  garble(pattern: RegExp): void {
    this.#garbled = pattern;
  }

  async dispose(): Promise<void> {
    this.cut();
    this.#server.close();
    await once(this.#server, 'close');
  }

  #join(client: Socket): void {
    if (this.#refuses) {
      client.destroy();
      return;
    }
    const server = connect(this.#target, '127.0.0.1');
    const pair = [client, server] as const;
    this.#pairs.add(pair);
    const end = () => {
      client.destroy();
      server.destroy();
      this.#pairs.delete(pair);
    };
    client.on('data', (data: Buffer) => {
      const found = this.#garbled?.exec(data.toString('latin1'));
      if (!found) return;
      data.write('?', found.index + found[0].length - 1);
      this.#garbled = null;
    });
    for (const [from, to] of [pair, [server, client]] as const) {
      passOn(from, to, () => this.#slowness, end);
      from.on('error', end);
      if (this.#held) from.pause();
    }
  }
}

/** Bytes under way on a slow link before its sender has to wait. */
const UNDER_WAY = 65_536;
/** Data arrives bit by bit, as packets do. */
const PIECE_SECONDS = 0.1;

/**
 * Passes data on; over a slow link after the delay, and no faster than the link. Calls `end` when `from` has closed and
 * nothing is under way.
 */
function passOn(from: Socket, to: Socket, slowness: () => Slowness | null, end: () => void): void {
  let [freeAt, underWay] = [0, 0];
  const pieces: Buffer[] = [];
  const endIfDone = () => {
    if (from.closed && pieces.length === 0) end();
  };
  const deliver = () => {
    const piece = pieces.shift() ?? Buffer.alloc(0);
    underWay -= piece.length;
    if (underWay <= UNDER_WAY) from.resume();
    if (!to.destroyed) to.write(piece);
    endIfDone();
  };
  from.on('close', endIfDone);
  from.on('data', (data: Buffer) => {
    const slow = slowness();
    if (!slow) {
      to.write(data);
      return;
    }
    const { delayMs, bytesPerSecond } = slow;
    const now = performance.now();
    underWay += data.length;
    if (underWay > UNDER_WAY) from.pause();
    const size = slow.packetBytes ?? Math.ceil(bytesPerSecond * PIECE_SECONDS);
    for (let at = 0; at < data.length; at += size) {
      const piece = data.subarray(at, at + size);
      pieces.push(piece);
      freeAt = Math.max(freeAt, now) + (piece.length / bytesPerSecond) * 1000;
      setTimeout(deliver, freeAt - now + delayMs);
    }
  });
}
