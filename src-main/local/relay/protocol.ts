import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { ClientFault, ClientTrouble, TrafficReport } from './traffic/report';

// What passes between the engine and a cluster's relay, as lines of JSON.

/** Raise it with any change here. An engine replaces a relay that reports another version, as after an update. */
export const PROTOCOL_VERSION = 2;

/** The relay's socket for the engine, in the cluster's folder. Windows has a named pipe instead. */
export const CONTROL_SOCKET = 'relay.sock';

/** Whoever connects to this socket gets `TrafficReport`s. Windows has none, because etcd holds its client ports there. */
export const TRAFFIC_SOCKET = 'traffic.sock';
/** The time between two reports of traffic. Milliseconds. */
export const TRAFFIC_INTERVAL_MS = 250;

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

/** What a relay does once. */
export type RelayOrder =
  /** Closes the connections between two nodes, by their peer ports. */
  { readonly kind: 'drop'; readonly between: readonly [number, number] } | ClientOrder;

export type ClientOrder =
  /** Replaces the fault of a process. */
  | { readonly kind: 'disturb'; readonly pid: number; readonly trouble: ClientTrouble }
  /** Ends the fault of a process, or all (null). */
  | { readonly kind: 'heal'; readonly pid: number | null }
  /** Resets the connections of a process. */
  | { readonly kind: 'reset'; readonly pid: number };

export interface RelayRequest {
  readonly plan: RelayPlan;
  readonly order?: RelayOrder | undefined;
  /** The engine's process, whose connections are not those of a client. */
  readonly pid: number;
}

/** Sent when a request is carried out, and whenever `taken` or `clientFaults` changes. */
export interface RelayReport {
  readonly version: number;
  readonly pid: number;
  readonly isAnswer: boolean;
  /** The planned ports that other programs have. The relay keeps trying to get them. */
  readonly taken: readonly number[];
  readonly clientFaults: readonly ClientFault[];
}

export function send(socket: Socket, message: RelayRequest | RelayReport | TrafficReport): void {
  socket.write(`${JSON.stringify(message)}\n`);
}

export function onRequest(socket: Socket, listener: (request: RelayRequest) => void): void {
  onMessage(socket, (message) => listener(message as RelayRequest));
}

export function onReport(socket: Socket, listener: (report: RelayReport) => void): void {
  onMessage(socket, (message) => listener(message as RelayReport));
}

export function onTraffic(socket: Socket, listener: (report: TrafficReport) => void): void {
  onMessage(socket, (message) => listener(message as TrafficReport));
}

function onMessage(socket: Socket, listener: (message: unknown) => void): void {
  createInterface(socket)
    .on('line', (line) => {
      // A process that is killed can leave half a line.
      if (!socket.readableEnded) listener(JSON.parse(line));
    })
    .on('error', () => socket.destroy());
}
