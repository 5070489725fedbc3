import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { errorText } from '../../base/failure';
import { withShortPath } from '../../base/files/socket-path';
import { pause } from '../../base/live';
import type { Launcher } from '../../base/programs/launcher';
import {
  CONTROL_SOCKET,
  onReport,
  PROTOCOL_VERSION,
  type RelayReport,
  type RelayRequest,
  send,
} from '../relay/protocol';

/** A relay that takes longer than this to start or to answer hangs. Milliseconds. */
const HANGS_AFTER_MS = 20_000;
/** How often a relay that is starting is tried. Milliseconds. */
const TRY_MS = 5;

/** The engine's connection to the relay process of a cluster. It carries one request at a time. */
export class RelayChannel {
  /** Resolves when the connection has closed, for whatever reason. */
  readonly closed: Promise<void>;
  readonly #socket: Socket;
  #pid: number | null = null;
  #answered: (isDone: boolean) => void = () => undefined;

  private constructor(socket: Socket, reported: (report: RelayReport) => void) {
    this.#socket = socket;
    this.closed = new Promise((resolve) => socket.once('close', () => resolve()));
    socket.on('error', () => undefined).once('close', () => this.#answered(false));
    onReport(socket, (report) => {
      this.#pid = report.pid;
      if (report.version !== PROTOCOL_VERSION) {
        this.#kill();
        return;
      }
      reported(report);
      if (report.isAnswer) this.#answered(true);
    });
  }

  /** Connects to the relay of the cluster in `folder`; null when none runs. */
  static async find(folder: string, reported: (report: RelayReport) => void): Promise<RelayChannel | null> {
    const socket = await dial(folder).catch(() => null);
    return socket && new RelayChannel(socket, reported);
  }

  /** Starts a relay and connects to it. Throws an error with the system's reason, or the exit code. */
  static async start(
    folder: string,
    launcher: Launcher,
    reported: (report: RelayReport) => void,
  ): Promise<RelayChannel> {
    const args = process.platform === 'win32' ? [folder, addressOf(folder)] : [folder];
    const child = launcher.detached('relay', { args });
    const ends: string[] = [];
    child.on('error', (error) => ends.push(errorText(error)));
    child.on('exit', (code, signal) => ends.push(signal ?? `exit ${code}`));
    const deadline = performance.now() + HANGS_AFTER_MS;
    while (ends.length === 0 && performance.now() < deadline) {
      await pause(TRY_MS);
      const channel = await RelayChannel.find(folder, reported);
      if (channel) return channel;
    }
    child.kill('SIGKILL');
    throw new Error(ends[0] ?? 'ETIMEDOUT');
  }

  /** Resolves with true once the relay has carried out the request, and with false if it ended. Kills a relay that hangs, or has another protocol. */
  async ask(request: RelayRequest): Promise<boolean> {
    if (this.#socket.destroyed) return false;
    const answer = new Promise<boolean>((resolve) => (this.#answered = resolve));
    send(this.#socket, request);
    return this.#killIfSlow(answer);
  }

  /** Disconnects. A relay without nodes has then ended, and any other goes on. */
  end(): Promise<void> {
    this.#socket.end();
    return this.#killIfSlow(this.closed);
  }

  #killIfSlow<T>(work: Promise<T>): Promise<T> {
    const timer = setTimeout(() => this.#kill(), HANGS_AFTER_MS);
    return work.finally(() => clearTimeout(timer));
  }

  /** While the connection is open, the PID is still the relay's. */
  #kill(): void {
    try {
      if (this.#pid !== null) process.kill(this.#pid, 'SIGKILL');
    } catch {
      // It has just ended.
    }
    this.#socket.destroy();
  }
}

async function dial(folder: string): Promise<Socket> {
  const socket = withShortPath(addressOf(folder), (path) => connect(path));
  await once(socket, 'connect');
  return socket;
}

function addressOf(folder: string): string {
  if (process.platform !== 'win32') return join(folder, CONTROL_SOCKET);
  return `\\\\.\\pipe\\quorate-relay-${createHash('sha256').update(folder).digest('hex')}`;
}
