import type { LinkTrouble } from '@shared/contract/links';

// What a relay has seen of a cluster's clients. It holds no value, token or password.
// Times are milliseconds since 1970, with fractions. Keys are base64, revisions decimal, and lease IDs hex.

export interface ClientProcess {
  readonly pid: number;
  /** The program, and for an interpreter its script, such as `node server.js`. Other arguments may hold a password. */
  readonly name: string;
}

export interface SeenConnection {
  /** Unique, also across the relays that a cluster has one after the other. So are the other IDs here. */
  readonly id: string;
  /** The client port of the node that it leads to. */
  readonly port: number;
  /** null when it cannot be found: it is another user's, or it ended too soon. */
  readonly process: ClientProcess | null;
  /** Only `grpc` has calls. `other` is also a connection that the relay could no longer follow. */
  readonly protocol: 'grpc' | 'http' | 'tls' | 'other';
  readonly userAgent: string | null;
  readonly openedAt: number;
  readonly end: { readonly at: number; readonly by: 'client' | 'node' | 'fault' } | null;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  /** How many calls of each method it has begun, whether anybody looked or not. */
  readonly calls: Readonly<Record<string, number>>;
}

/** One watch of a Watch stream. */
export interface SeenWatch {
  readonly id: string;
  readonly connection: string;
  readonly key: string;
  readonly rangeEnd: string;
  /** As the client asked: `0` means from now. */
  readonly startRevision: string;
  /** The kinds of event that it asked etcd to leave out. */
  readonly filters: readonly ('put' | 'delete')[];
  readonly requestedAt: number;
  /** The cluster's revision in the answer that confirmed it; null until then. */
  readonly createdRevision: string | null;
  /** The revision in the header of the latest answer with events or progress; null before the first. */
  readonly lastRevision: string | null;
  /** `client` also when that closed the connection. `lost` when its stream failed, or the node or a fault closed it. */
  readonly end: { readonly at: number; readonly by: 'client' | 'server' | 'compaction' | 'lost' } | null;
}

/** A lease that one connection renews. */
export interface SeenLease {
  readonly id: string;
  readonly connection: string;
  readonly lease: string;
  /** As etcd last answered; null before an answer, and 0 when the lease is gone. Seconds. */
  readonly ttl: number | null;
  readonly renewals: number;
  readonly firstRenewedAt: number;
  readonly lastRenewedAt: number;
  /** When a client asked to revoke it, on any connection. */
  readonly revokedAt: number | null;
}

/** A call that has ended. The request for a watch, and each renewal of a lease, also count as a call. */
export interface SeenCall {
  readonly connection: string;
  /** Without the service, such as `Range`. */
  readonly method: string;
  /** For a transaction, its first key. */
  readonly key: string | null;
  readonly rangeEnd: string | null;
  readonly lease: string | null;
  /** The ranges that either branch of a transaction reads; empty for other calls. */
  readonly reads: readonly { readonly key: string; readonly rangeEnd: string }[];
  readonly startedAt: number;
  readonly durationMs: number;
  /**
   * gRPC's status, which is DEADLINE_EXCEEDED for a call that was given up at its deadline. Without one, the client has
   * `cancelled` the call, or its connection was `lost`.
   */
  readonly status: number | 'cancelled' | 'lost';
  /** The message of a status other than OK. */
  readonly message: string | null;
  /** The revision in the header of its answer. */
  readonly revision: string | null;
}

/**
 * What has changed since the last report. An item replaces the one with its ID. The first report has all that is open, and
 * what ended in the last minutes. Calls are decoded only while somebody follows the reports.
 */
export interface TrafficReport {
  readonly at: number;
  readonly connections: readonly SeenConnection[];
  readonly watches: readonly SeenWatch[];
  readonly leases: readonly SeenLease[];
  readonly calls: readonly SeenCall[];
  /** How many calls were left out, because the follower did not keep up. */
  readonly skipped: number;
}

/** `cut` closes a client's connections, and its new ones. `slow` applies to each direction of each connection. */
export type ClientTrouble = Exclude<LinkTrouble, { kind: 'flap' }>;

/** It lasts until it is healed, or until its process or the relay ends. */
export interface ClientFault {
  readonly pid: number;
  readonly at: number;
  readonly trouble: ClientTrouble;
}
