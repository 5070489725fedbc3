import * as v from 'valibot';
import { leaseText } from '../lease-id';
import { count } from './base/numbers';
import { list, live, procedure, writing } from './base/procedures';
import { bytes } from './base/bytes';
import { failureValue } from './base/failures';
import { connectionRef } from './base/connection-ref';
import { readFrom } from './base/read-from';

/** A lease's ID as etcd prints it: lower-case hex without leading zeros. */
const leaseId = v.pipe(v.string(), v.regex(/^[1-9a-f][0-9a-f]{0,15}$/));
/** ISO 8601, UTC. */
const at = v.string();

/** The longest TTL that etcd grants, in seconds (lease.MaxLeaseTTL). */
export const MAX_TTL = 9_000_000_000;
/** Leases that are tracked, at most; of more, those with the lowest IDs. */
export const MAX_LEASES = 100_000;
/** Maximum leases in view in one window. */
export const MAX_VISIBLE = 200;

/** The state of keeping a lease alive. */
export const keepAliveState = v.variant('kind', [
  /** Renewed every third of its TTL; `renewedAt` is the last time. */
  v.object({ kind: v.literal('kept'), renewedAt: at }),
  /** Not renewed since then, for that reason; it retries until the lease is gone. */
  v.object({ kind: v.literal('trying'), since: at, failure: failureValue }),
  /** Ended: etcd will not renew the lease any more. */
  v.object({ kind: v.literal('ended'), at, failure: failureValue }),
]);
export type KeepAliveState = v.InferOutput<typeof keepAliveState>;

const renewalTally = v.object({
  count,
  latest: v.nullable(v.object({ connection: connectionRef, id: leaseId, failure: failureValue })),
});
/** How often renewals began to fail since the engine started, and how often they ended, with the latest lease of each. */
const failedRenewals = v.object({ trying: renewalTally, ended: renewalTally });
export type FailedRenewals = v.InferOutput<typeof failedRenewals>;

/** Maximum bytes of a key in a row of attached keys. */
export const LEASE_KEY_BYTES = 1024;
/** The first bytes of a key, at most `LEASE_KEY_BYTES`, and its full size. */
export const attachedKey = v.object({ key: bytes, size: count });
export type AttachedKey = v.InferOutput<typeof attachedKey>;

export const leaseRow = v.object({
  id: leaseId,
  /** Its remaining time; null until etcd was asked. Of thousands, only those in view are asked for. */
  life: v.nullable(
    v.object({
      /** The granted TTL, in seconds. */
      grantedTtl: v.number(),
      /** Milliseconds left at the instant `at` of the row; negative while etcd has not ended it yet. */
      remainingMs: v.number(),
    }),
  ),
  /** The engine's time of day when the row was made, in milliseconds since 1970. */
  at: v.number(),
  /** The number of attached keys: null until asked for, `denied` when the user may not read them all, `too-large` when they take too many bytes. */
  keys: v.nullable(v.union([count, v.picklist(['denied', 'too-large'])])),
  /** The lowest of its keys, which tells whose lease it is; null when none is known. */
  firstKey: v.nullable(attachedKey),
  /** null when this app does not keep it alive. */
  keepAlive: v.nullable(keepAliveState),
});
export type LeaseRow = v.InferOutput<typeof leaseRow>;
export type UncountedKeys = Extract<LeaseRow['keys'], string>;

/** The state of one lease. */
export const leaseState = v.variant('kind', [
  v.object({ kind: v.literal('loading') }),
  v.object({ kind: v.literal('here'), row: leaseRow }),
  /** It has ended, or never existed. */
  v.object({ kind: v.literal('gone') }),
]);
export type LeaseState = v.InferOutput<typeof leaseState>;

export const leaseSorts = ['remaining', 'id', 'granted'] as const;

export const leasesQuery = v.object({
  connection: connectionRef,
  /** A unique name chosen by the window (a UUID), by which other procedures refer to the list. */
  list: v.pipe(v.string(), v.minLength(8), v.maxLength(64)),
  /** Leases whose value is not known yet come last. */
  sort: v.picklist(leaseSorts),
  descending: v.boolean(),
  /** An ID, the start of a key, or a TTL: see `readLeaseSearch`; '' for all. LEASE_SEARCH_TOO_WIDE. */
  search: v.string(),
});
export type LeasesQuery = v.InferOutput<typeof leasesQuery>;

/** A lease whose time ran out while it was in view, and the keys that it had last. */
export const ranOutLease = v.object({ id: leaseId, at, keys: count, firstKey: v.nullable(attachedKey) });
export type RanOutLease = v.InferOutput<typeof ranOutLease>;

export const leasesStatus = v.object({
  phase: v.variant('kind', [
    v.object({ kind: v.literal('loading') }),
    v.object({ kind: v.literal('live') }),
    /** Nobody has answered since then; known data stays. It retries by itself. */
    v.object({ kind: v.literal('failing'), since: at, failure: failureValue }),
  ]),
  /** All leases of the cluster, including those above MAX_LEASES. */
  count,
  /** Leases kept alive, and those that could not be, until the user has acknowledged it. */
  keepAlives: v.array(v.object({ id: leaseId, state: keepAliveState })),
  /** Leases that etcd has yet to be asked for, before order and search are complete. */
  unread: count,
  /** When a new leader was last noticed, which restarts the count of all leases; null for never. */
  newLeaderAt: v.nullable(at),
  /** The latest few, newest first. */
  ranOut: v.array(ranOutLease),
});
export type LeasesStatus = v.InferOutput<typeof leasesStatus>;

const ofLease = { connection: connectionRef, id: leaseId };
/** Covers the names of the counted keys, so it changes even when their number does not. */
const checksum = v.optional(count);
const ofList = { list: v.string() };

export const attachedQuery = v.object(ofLease);
export type AttachedQuery = v.InferOutput<typeof attachedQuery>;

/** The most keys of a revoked lease that Undo brings back. Each costs a read. */
export const MAX_UNDONE_KEYS = 1000;

export const revokeResult = v.variant('kind', [
  /** `change` is the ID in the journal, if the deleted keys can be brought back. The lease cannot. */
  v.object({ kind: v.literal('revoked'), change: v.exactOptional(v.string()) }),
  /** More or other keys are attached than were confirmed; nothing was done. Has the new count, to be confirmed again. */
  v.object({ kind: v.literal('changed'), keys: count }),
]);
export type RevokeResult = v.InferOutput<typeof revokeResult>;

export const leasesJobs = {
  /** Revokes leases. `count` are gone, including those that ended before their turn. */
  revokeLeases: {
    about: v.object({}),
    steps: { revoking: v.object({}) },
    result: v.object({ count }),
  },
} as const;

/**
 * The leases of a connection. All windows share the data; etcd is not asked while nobody uses it. Leases are
 * listed every second (by any member, since etcd 3.3). The remaining time of a lease comes from the leader,
 * through any member: it is requested once, every second while the lease is in view, and when it should end.
 * Thousands of leases are listed by the leader, which sorts them by their end; then only those in view are requested.
 */
export const leases = {
  status: live(v.object({ connection: connectionRef }), leasesStatus),
  ...list(leasesQuery, leaseRow),
  /** Declares which rows of a list are in view: these are kept up to date. At most `MAX_VISIBLE`. */
  look: procedure.input(v.object({ ...ofList, from: count, to: count })).output(v.void()),
  /** The current row of a lease in a list; null when it is not in it. */
  find: procedure.input(v.object({ ...ofList, id: leaseId })).output(v.nullable(v.object({ row: count }))),
  /** One lease, updated like those in view. */
  lease: live(v.object(ofLease), leaseState),
  /** The keys attached to a lease, in etcd's order, kept up to date. */
  attached: list(attachedQuery, attachedKey),
  /**
   * Grants a lease of `ttl` seconds, which etcd extends when it is shorter than an election; with `id` null etcd
   * chooses the ID. LEASE_EXISTS, LEASE_TTL_TOO_LARGE, NO_SPACE.
   */
  grant: writing(
    v.object({
      connection: connectionRef,
      ttl: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
      id: v.nullable(leaseId),
    }),
    ({ connection }) => ({ action: 'grantLease', to: connection }),
  ).output(v.object({ id: leaseId, ttl: v.number() })),
  /** Renews a lease once; returns its new TTL in seconds. LEASE_NOT_FOUND. */
  keepAliveOnce: writing(v.object(ofLease), ({ connection, id }) => ({
    action: 'renewLease',
    to: connection,
    subject: leaseText(id),
  })).output(v.object({ ttl: v.number() })),
  /** Renews a lease now and keeps renewing it, with or without a window, until told to stop. LEASE_NOT_FOUND. */
  keepAlive: writing(v.object(ofLease), ({ connection, id }) => ({
    action: 'keepAlive',
    to: connection,
    subject: leaseText(id),
  })).output(v.void()),
  /** Reports the leases of any connection whose renewals fail or have ended. It does not ask etcd. */
  failedRenewals: live(v.object({}), failedRenewals),
  /** Stops keeping a lease alive, or acknowledges that this has ended. The lease lives on for its remaining time. */
  stopKeepAlive: procedure.input(v.object(ofLease)).output(v.void()),
  /** How many keys are attached now; null when the user may not read them all. LEASE_NOT_FOUND. */
  countKeys: procedure
    .input(v.object(ofLease))
    .output(v.object({ keys: v.nullable(count), checksum, ...readFrom.entries })),
  /**
   * Revokes a lease and deletes its keys, unless more or other ones are attached than were confirmed (null: any number).
   * LEASE_NOT_FOUND; OTHER_CLUSTER when another cluster answers than the one where the keys were counted.
   */
  revoke: writing(
    v.object({ ...ofLease, confirmed: v.nullable(count), checksum, ...readFrom.entries }),
    ({ connection, id, confirmed }) => ({
      action: 'revokeLease',
      to: connection,
      subject: leaseText(id),
      count: confirmed,
    }),
  ).output(revokeResult),
  /**
   * Marks the leases that a list shows now, in place of those marked before, and counts them. The list's search has not looked at
   * `unsearched` others. NOT_FOUND.
   */
  mark: procedure.input(v.object(ofList)).output(v.object({ count, unsearched: count })),
  /**
   * Counts the keys of the marked leases, by one call for each. `isAll` is false when there are too many leases for that,
   * or the user may not read the keys of some. NOT_FOUND when the list has no marks.
   */
  countMarked: procedure
    .input(v.object(ofList))
    .output(v.object({ keys: count, checksum, isAll: v.boolean() })),
  /** Starts a job that revokes the marked leases, and none that came later. NOT_FOUND when the list has no marks. */
  revokeMarked: writing(v.object(ofList), (input) => ({
    action: 'revokeLeases',
    to: { kind: 'leaseList', id: input.list },
  })).output(v.object({ job: v.string() })),
};
