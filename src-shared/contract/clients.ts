import * as v from 'valibot';
import { bytes } from './base/bytes';
import { keyRange } from './base/key-range';
import { count, decimal } from './base/numbers';
import { list, live, procedure } from './base/procedures';
import { clientFinding } from './client-findings';
import { at } from './nodes';
import { condition } from './watch-rules';

/** A lease's ID: lower-case hex without leading zeros. */
const leaseId = v.string();

export const MAX_DELAY_MS = 60_000;

/** What is done to all connections of a client, and to its new ones, until it is restored. */
export const clientFault = v.variant('kind', [
  /** They are closed at once. */
  v.object({ kind: v.literal('cut') }),
  /** Its bytes are delayed in each direction. */
  v.object({
    kind: v.literal('slow'),
    delayMs: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_DELAY_MS)),
  }),
]);
export type ClientFault = v.InferOutput<typeof clientFault>;

/** The name is the program, and for an interpreter its script, such as `node server.js`. */
const clientProcess = v.object({ pid: v.number(), name: v.string() });

/** A process that is connected to a cluster, or was. Its totals count from its first connection that is known. */
const client = v.object({
  id: v.string(),
  /** null when it could not be found. Such a client is a single connection, and takes no fault. */
  process: v.nullable(clientProcess),
  userAgent: v.nullable(v.string()),
  /** The names of the nodes that it is connected to; once it has ended, of all that it was connected to. */
  members: v.array(v.string()),
  /** How many connections it has open. */
  connections: count,
  /** Only `grpc` shows calls, watches and leases. */
  protocols: v.array(v.picklist(['grpc', 'http', 'tls', 'other'])),
  connectedAt: at,
  /** When its last connection closed; null while one is open. */
  endedAt: v.nullable(at),
  /** gRPC calls that it has begun, as etcd counts them: a stream is one call. */
  calls: count,
  /** Over the last few seconds. */
  callsPerSecond: v.number(),
  /** How many watches it has open. */
  watches: count,
  /** How many leases it renews now. */
  leases: count,
  bytesSent: count,
  bytesReceived: count,
  fault: v.nullable(clientFault),
});
export type Client = v.InferOutput<typeof client>;

const clientsState = v.object({
  /** Those that are connected or have a fault, oldest first; then a few that have ended, latest first. */
  clients: v.array(client),
  /** How many more have ended. */
  moreEnded: count,
  /** Also those of clients that have ended. */
  findings: v.array(clientFinding),
  log: v.object({
    paused: v.boolean(),
    /** Calls since it was paused; 0 when it is not. */
    waiting: count,
  }),
});
export type ClientsState = v.InferOutput<typeof clientsState>;

/** Maximum connections, watches and leases in a client's details, each. */
export const MAX_DETAILS = 200;

/** Each list has what is open first, then what has ended, latest first. */
const clientDetails = v.object({
  connections: v.array(
    v.object({
      id: v.string(),
      member: v.string(),
      protocol: client.entries.protocols.item,
      openedAt: at,
      end: v.nullable(v.object({ at, by: v.picklist(['client', 'node', 'fault']) })),
    }),
  ),
  watches: v.array(
    v.object({
      id: v.string(),
      member: v.string(),
      ...keyRange.entries,
      /** As the client asked; null for "from now". */
      startRevision: v.nullable(decimal),
      /** The latest revision that etcd has told it; null until etcd confirms the watch. */
      revision: v.nullable(decimal),
      requestedAt: at,
      end: v.nullable(v.object({ at, by: v.picklist(['client', 'server', 'compaction', 'lost']) })),
    }),
  ),
  leases: v.array(
    v.object({
      lease: leaseId,
      /** Where it was last renewed. */
      member: v.string(),
      /** Seconds, as etcd last answered; null before an answer. */
      ttl: v.nullable(v.number()),
      renewals: count,
      lastRenewedAt: at,
      /** `lapsed`: not renewed for its TTL, or etcd has said that it is gone. */
      state: v.picklist(['renewed', 'lapsed', 'revoked']),
    }),
  ),
  /** Calls by method, most first. */
  methods: v.array(v.object({ method: v.string(), calls: count })),
});
export type ClientDetails = v.InferOutput<typeof clientDetails>;

/** A call that has ended. Each request for a watch and each renewal of a lease has a row, too. */
const callRow = v.object({
  kind: v.literal('call'),
  /** Counts up from 0. */
  seq: count,
  /** When it began. */
  at,
  client: v.string(),
  process: v.nullable(clientProcess),
  member: v.string(),
  /** Without the service, such as `Range`. */
  method: v.string(),
  /** For a transaction, its first key. */
  range: v.nullable(keyRange),
  lease: v.nullable(leaseId),
  durationMs: v.number(),
  /** gRPC's status, 0 for OK. Without one, the client has `cancelled` the call, or its connection was `lost`. */
  status: v.union([v.number(), v.picklist(['cancelled', 'lost'])]),
  message: v.nullable(v.string()),
  revision: v.nullable(decimal),
});
export type CallRow = v.InferOutput<typeof callRow>;

/** Where calls are missing. Every filter shows these rows. */
const gapRow = v.variant('kind', [
  /** They came faster than the engine could take them. */
  v.object({ kind: v.literal('skipped'), seq: count, at, calls: count }),
  /** Calls were not decoded from `since` until `at`, because nobody looked. */
  v.object({ kind: v.literal('unobserved'), seq: count, at, since: at }),
]);

const callLogRow = v.variant('kind', [callRow, gapRow]);
export type CallLogRow = v.InferOutput<typeof callLogRow>;

/** All parts must hold, and a part that is left out holds for every call. */
const callFilter = v.partial(
  v.object({
    /** Bytes in the key, the method or the message. Case counts only if they have a capital. */
    search: bytes,
    /** A glob for the whole key, and a lease, as in a watch's filter. */
    ...v.pick(condition, ['key', 'lease']).entries,
    /** Empty for all. */
    methods: v.array(v.string()),
    client: v.nullable(v.string()),
    member: v.nullable(v.string()),
    onlyFailed: v.boolean(),
  }),
);
export type CallFilter = v.InferOutput<typeof callFilter>;

/** The log keeps this many rows. */
export const MAX_CALLS = 50_000;

const ofCluster = { cluster: v.string() };
const ofClient = { ...ofCluster, client: v.string() };

/**
 * The programs that are connected to a local cluster, without Quorate itself. Calls are decoded only while one of these
 * streams or a drill is open. All windows share a cluster's log. NOT_FOUND for a cluster that does not exist.
 */
export const clients = {
  state: live(v.object(ofCluster), clientsState),
  /** null for a client that is no longer known. */
  details: live(v.object(ofClient), v.nullable(clientDetails)),
  /** Oldest first. */
  log: list(v.object({ ...ofCluster, ...callFilter.entries }), callLogRow),
  /** Hides new calls, or shows those that waited. */
  pause: procedure.input(v.object({ ...ofCluster, paused: v.boolean() })).output(v.void()),
  /** Removes what is shown, but not what waits. */
  clear: procedure.input(v.object(ofCluster)).output(v.void()),
  /** Cuts a client off or slows it down, in place of its present fault. CLIENT_GONE. */
  disturb: procedure.input(v.object({ ...ofClient, fault: clientFault })).output(v.void()),
  /** Ends a client's fault. */
  restore: procedure.input(v.object(ofClient)).output(v.void()),
  /** Breaks a client's connections once. It may connect again. CLIENT_GONE. */
  reset: procedure.input(v.object(ofClient)).output(v.void()),
};
