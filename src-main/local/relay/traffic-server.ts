import { rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import type { ClientLinks } from './client-links';
import { send, TRAFFIC_INTERVAL_MS, TRAFFIC_SOCKET } from './protocol';
import type { News } from './traffic/traffic-log';

/** A follower with more untold changes than this is disconnected. It then connects again, and starts afresh. */
const MAX_UNTOLD = 200_000;

/** Sends reports of the clients' traffic to whoever connects. A follower does not keep the relay alive. */
export class TrafficServer {
  readonly #clients: ClientLinks;
  readonly #followers = new Map<Socket, News>();
  readonly #server = createServer((socket) => void this.#serve(socket));

  constructor(clients: ClientLinks) {
    this.#clients = clients;
    if (process.platform === 'win32') return;
    rmSync(TRAFFIC_SOCKET, { force: true });
    this.#server.listen(TRAFFIC_SOCKET);
  }

  /** Sends the last reports, and deletes the socket's file. */
  close(): void {
    for (const [socket, news] of this.#followers) report(socket, news);
    this.#server.close();
  }

  async #serve(socket: Socket): Promise<void> {
    const closed = new Promise((resolve) => socket.on('close', resolve));
    socket.on('error', () => undefined).resume();
    const news = await this.#clients.follow();
    this.#followers.set(socket, news);
    report(socket, news);
    const timer = setInterval(() => report(socket, news), TRAFFIC_INTERVAL_MS);
    await closed;
    clearInterval(timer);
    this.#followers.delete(socket);
    this.#clients.unfollow(news);
  }
}

/** While a follower has not read its last report, the news wait. */
function report(socket: Socket, news: News): void {
  if (socket.writableLength === 0) send(socket, news.take());
  else if (news.size > MAX_UNTOLD) socket.destroy();
}
