/** What passes between the engine and the thread that carries the links between nodes. Nodes go by their peer ports. */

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

/** A port of 127.0.0.1, plain or with TLS, or the path of a socket. */
export type ListenAddress = number | { readonly tlsPort: number } | string;

/** `port` is where the others reach the node, `listens` where its etcd really listens. */
export type LinkTask =
  | { readonly kind: 'open'; readonly port: number; readonly listens: ListenAddress }
  | { readonly kind: 'close'; readonly port: number }
  /** Replaces all rules. */
  | { readonly kind: 'rule'; readonly links: readonly RuledLink[] }
  /** Closes the connections in both directions between two nodes once. */
  | { readonly kind: 'drop'; readonly between: readonly [number, number] };

export interface LinkRequest {
  readonly id: number;
  readonly task: LinkTask;
}

/** `error` is the system's code, such as EADDRINUSE; null when the task is done. */
export interface LinkAnswer {
  readonly id: number;
  readonly error: string | null;
}
