import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { withShortPath } from '../../base/files/socket-path';
import type { Disposable } from '../../base/lifecycle';
import { onTraffic, TRAFFIC_INTERVAL_MS, TRAFFIC_SOCKET } from '../relay/protocol';
import type { SeenConnection, SeenWatch, TrafficReport } from '../relay/traffic/report';

/**
 * Follows the traffic of the cluster in a folder, through all the relays that it has. While it has none, the reports are
 * empty. When a relay ends, one report ends what was still open.
 */
export class TrafficFollower implements Disposable {
  readonly #path: string;
  readonly #listener: (report: TrafficReport) => void;
  readonly #connections = new Map<string, SeenConnection>();
  readonly #watches = new Map<string, SeenWatch>();
  #socket: Socket | undefined;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #isDisposed = false;

  constructor(folder: string, listener: (report: TrafficReport) => void) {
    this.#path = join(folder, TRAFFIC_SOCKET);
    this.#listener = listener;
    this.#connect();
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#retry);
    this.#socket?.destroy();
  }

  #connect(): void {
    try {
      this.#socket = withShortPath(this.#path, (path) => connect(path));
    } catch {
      // The cluster's folder is gone.
      this.#retry = setTimeout(() => this.#disconnected());
      return;
    }
    onTraffic(this.#socket, (report) => this.#take(report));
    this.#socket.on('error', () => undefined).on('close', () => this.#disconnected());
  }

  #disconnected(): void {
    if (this.#isDisposed) return;
    this.#retry = setTimeout(() => this.#connect(), TRAFFIC_INTERVAL_MS);
    const at = Date.now();
    this.#take({
      at,
      connections: [...this.#connections.values()].map((open) => ({ ...open, end: { at, by: 'node' } })),
      watches: [...this.#watches.values()].map((open) => ({ ...open, end: { at, by: 'lost' } })),
      leases: [],
      calls: [],
      skipped: 0,
    });
  }

  #take(report: TrafficReport): void {
    if (this.#isDisposed) return;
    keepOpen(this.#connections, report.connections);
    keepOpen(this.#watches, report.watches);
    this.#listener(report);
  }
}

function keepOpen<T extends SeenConnection | SeenWatch>(open: Map<string, T>, changed: readonly T[]): void {
  for (const item of changed) {
    if (item.end) open.delete(item.id);
    else open.set(item.id, item);
  }
}
