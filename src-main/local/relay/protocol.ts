import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';

// What passes between the engine and a cluster's relay, as lines of JSON.

/** Raise it with any change here. An engine replaces a relay that reports another version, as after an update. */
export const PROTOCOL_VERSION = 1;

/** The relay's socket for the engine, in the cluster's folder. Windows has a named pipe instead. */
export const CONTROL_SOCKET = 'relay.sock';

/** A link that is up for a while, then cut for a while, again and again. Milliseconds. */
export interface Flap {
  readonly upMs: number;
  readonly downMs: number;
}

/** The faults on one direction of a link. */
export interface LinkRule {
  /** Nothing arrives: connections are closed and refused. */
  readonly cut: boolean;
  /** Cut now and then; null for never. */
  readonly flap: Flap | null;
  /** Milliseconds. */
  readonly delayMs: number;
  /** The most random delay that is added to each chunk. Chunks stay in order. Milliseconds. */
  readonly jitterMs: number;
  /** null for no limit. */
  readonly bytesPerSecond: number | null;
}

/** One direction of a link, by the peer ports of its nodes, and its rule. */
export interface RuledLink {
  readonly from: number;
  readonly to: number;
  readonly rule: LinkRule;
}

/** Where etcd really listens: a port of 127.0.0.1, plain or with TLS, or a socket, relative to the cluster's folder. */
export type ListenAddress = number | { readonly tlsPort: number } | string;

/** A port of 127.0.0.1 that the relay holds for a node. */
export interface PortPlan {
  readonly kind: 'client' | 'peer';
  readonly port: number;
  readonly listens: ListenAddress;
}

export interface NodePlan {
  /** Null while the engine is about to start it. */
  readonly pid: number | null;
  /** Relative to the cluster's folder. */
  readonly logFile: string;
  readonly ports: readonly PortPlan[];
}

/** All that a relay does. Each plan replaces the one before, so a new relay needs only the latest. */
export interface RelayPlan {
  readonly nodes: readonly NodePlan[];
  readonly rules: readonly RuledLink[];
  /** Whether other users may connect. */
  readonly isShared: boolean;
}

export interface RelayRequest {
  readonly plan: RelayPlan;
  /** Closes the connections between two nodes once, by their peer ports. */
  readonly drop?: readonly [number, number] | undefined;
}

/** Sent when a request is carried out, and whenever `taken` changes. */
export interface RelayReport {
  readonly version: number;
  readonly pid: number;
  readonly isAnswer: boolean;
  /** The planned ports that other programs have. The relay keeps trying to get them. */
  readonly taken: readonly number[];
}

export function send(socket: Socket, message: RelayRequest | RelayReport): void {
  socket.write(`${JSON.stringify(message)}\n`);
}

export function onRequest(socket: Socket, listener: (request: RelayRequest) => void): void {
  onMessage(socket, (message) => listener(message as RelayRequest));
}

export function onReport(socket: Socket, listener: (report: RelayReport) => void): void {
  onMessage(socket, (message) => listener(message as RelayReport));
}

function onMessage(socket: Socket, listener: (message: unknown) => void): void {
  createInterface(socket)
    .on('line', (line) => {
      // A process that is killed can leave half a line.
      if (!socket.readableEnded) listener(JSON.parse(line));
    })
    .on('error', () => socket.destroy());
}
