import type {
  AttachedQuery,
  FailedRenewals,
  LeasesQuery,
  LeasesStatus,
  LeaseState,
  RevokeResult,
} from '@shared/contract/leases';
import type { FailureValue } from '@shared/contract/base/failures';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { PerConnection } from '../base/per-connection';
import { type EtcdctlCommand, type Recorder, recorded } from '../base/etcdctl/recorder';
import { hexId } from '../etcd/ids';
import { asReadFrom, type ExpectedCluster, expectedClusterOf } from '../etcd/expected-cluster';
import type { CallOptions } from '../etcd/client/call-options';
import type { Jobs } from '../jobs/jobs';
import { AttachedKeys } from './attached-keys';
import { ConnectionLeases } from './connection-leases';
import {
  detailsCommand,
  grantCommand,
  keepAliveCommand,
  keepAliveOnceCommand,
  listCommand,
  revokeCommand,
} from './etcdctl';
import { followedLease } from './followed-lease';
import { LeaseView } from './lease-view';
import { countAll, type Counted, counted } from './count-all';
import { revokeAll } from './revoke-all';
import type { Revocation } from './revoked-keys';
import type { LeaseSource } from './source';

export interface LeasesOptions {
  /** NOT_FOUND when the connection does not exist. */
  readonly source: (connection: ConnectionRef) => LeaseSource;
  readonly recorder: Recorder;
  readonly jobs: Pick<Jobs, 'run'>;
  readonly log: Log;
  /** Notes the keys of a revoked lease in the journal; see `recordRevokedKeys`. */
  readonly onRevoked?: (connection: ConnectionRef, revocation: Revocation) => Promise<string | null>;
  /** Milliseconds, monotonic; for tests. */
  readonly clock?: () => number;
}

interface OpenList {
  readonly connection: ConnectionRef;
  readonly view: LeaseView;
  marked: { readonly ids: readonly bigint[]; readonly expected: ExpectedCluster } | null;
}

/** In another cluster or history, the same ID may be another lease. */
interface AskOptions extends ReadFrom {
  readonly signal?: AbortSignal | undefined;
}

/** The etcdctl log gets only the first revocations of a job; thousands would push everything else out. */
const RECORDED_REVOKES = 20;

/** The leases of all connections, and the actions on them. IDs are hex, as in the contract. */
export class Leases implements Disposable {
  readonly #options: LeasesOptions;
  readonly #clock: () => number;
  readonly #leases: PerConnection<ConnectionLeases>;
  readonly #views = new Map<string, OpenList>();
  readonly #failed = new LiveValue<FailedRenewals>({
    trying: { count: 0, latest: null },
    ended: { count: 0, latest: null },
  });

  constructor(options: LeasesOptions) {
    this.#options = options;
    this.#clock = options.clock ?? (() => performance.now());
    // Infinity, because leases must be kept alive even without a window.
    this.#leases = new PerConnection((connection) => this.#leasesOf(connection), Infinity);
  }

  /** The status; the leases are listed while it has listeners. */
  status(connection: ConnectionRef): Live<LeasesStatus> {
    return this.#of(connection).status;
  }

  /** A list of leases, known by its name until it is disposed of. */
  view({ connection, list, ...order }: LeasesQuery): LeaseView {
    const view = new LeaseView(this.#of(connection), order, () => {
      if (this.#views.get(list)?.view === view) this.#views.delete(list);
    });
    this.#views.set(list, { connection, view, marked: null });
    return view;
  }

  /** Declares that rows `[from, to)` of a list are in view. Does nothing when the list is closed. */
  look(list: string, from: number, to: number): void {
    this.#views.get(list)?.view.look(from, to);
  }

  /** The row of a lease in a list; null when it is not there. */
  find(list: string, id: string): number | null {
    return this.#views.get(list)?.view.find(idOf(id)) ?? null;
  }

  /** The lease, kept up to date while it has listeners. */
  lease(connection: ConnectionRef, id: string): Live<LeaseState> {
    return followedLease(this.#of(connection), idOf(id));
  }

  /** LEASE_NOT_FOUND, PERMISSION_DENIED. */
  attached({ connection, id }: AttachedQuery, signal?: AbortSignal): Promise<AttachedKeys> {
    return this.#recorded(connection, detailsCommand(id), () =>
      AttachedKeys.open(this.#of(connection), idOf(id), signal),
    );
  }

  /** One call. For errors see the contract. */
  async grant(
    connection: ConnectionRef,
    { ttl, id }: { readonly ttl: number; readonly id: string | null },
    signal?: AbortSignal,
  ): Promise<{ id: string; ttl: number }> {
    const leases = this.#of(connection);
    const wanted = { ttl, id: id === null ? 0n : idOf(id) };
    const askedAt = this.#clock();
    const granted = await this.#recorded(connection, grantCommand(ttl, id), () =>
      leases.source.grant(wanted, signal),
    );
    leases.renewed(granted.id, granted.ttl, { askedAt, answeredAt: this.#clock() });
    return { id: hexId(granted.id), ttl: granted.ttl };
  }

  /** Renews once and returns the new TTL in seconds. LEASE_NOT_FOUND. */
  keepAliveOnce(connection: ConnectionRef, id: string, signal?: AbortSignal): Promise<number> {
    return this.#recorded(connection, keepAliveOnceCommand(id), () => this.#renew(connection, id, signal));
  }

  /** Renews the lease now and keeps renewing it. If the first renewal fails, throws and does not continue. */
  async keepAlive(connection: ConnectionRef, id: string, signal?: AbortSignal): Promise<void> {
    const renew = () => this.#renew(connection, id, signal);
    const askedAt = this.#clock();
    const ttl = await this.#recorded(connection, keepAliveCommand(id), renew);
    this.#of(connection).keepAlive(idOf(id), { ttl, askedAt }, ({ kind, failure }) => {
      const count = this.#failed.value[kind].count + 1;
      this.#failed.value = { ...this.#failed.value, [kind]: { count, latest: { connection, id, failure } } };
    });
  }

  keepsAlive(connection: ConnectionRef): boolean {
    return this.#leases.find(connection)?.keepsAlive ?? false;
  }

  get failedRenewals(): Live<FailedRenewals> {
    return this.#failed;
  }

  stopKeepAlive(connection: ConnectionRef, id: string): void {
    this.#of(connection).stopKeepAlive(idOf(id));
  }

  /** The cluster and history that answer now. */
  readFrom(connection: ConnectionRef): ReadFrom {
    return asReadFrom(this.#of(connection).source.present());
  }

  /** Counts the attached keys; null when the user may not read them all. LEASE_NOT_FOUND. */
  async countKeys(connection: ConnectionRef, id: string, options: AskOptions = {}): Promise<Counted | null> {
    const keys = await this.#keysOf(connection, id, options);
    return keys && counted(keys);
  }

  /**
   * Revokes the lease, unless more keys than `confirmed` are attached, or they do not have the `checksum`. It waits for a
   * leader before it counts them. Keys attached after the count are deleted, too.
   */
  async revoke(
    connection: ConnectionRef,
    id: string,
    confirmed: number | null,
    { checksum, ...options }: AskOptions & { readonly checksum?: number | undefined } = {},
  ): Promise<RevokeResult> {
    const keys =
      confirmed === null ? null : await this.#keysOf(connection, id, { ...options, heldAs: 'LeaseRevoke' });
    const now = keys && (await counted(keys));
    if (now && now.keys > 0) {
      const areOthers = checksum !== undefined && checksum !== now.checksum;
      if (areOthers || now.keys > (confirmed ?? 0)) return { kind: 'changed', keys: now.keys };
    }
    const leases = this.#of(connection);
    const revision = await this.#recorded(connection, revokeCommand(id), () =>
      leases.source.revoke(idOf(id), options.signal, expectedClusterOf(options)),
    );
    leases.stopKeepAlive(idOf(id));
    leases.ended(idOf(id));
    const change = keys && (await this.#options.onRevoked?.(connection, { lease: idOf(id), revision, keys }));
    return { kind: 'revoked', ...(change && { change }) };
  }

  /** Marks the leases that a list shows now, and counts them. NOT_FOUND. */
  mark(list: string): { readonly count: number; readonly unsearched: number } {
    const open = this.#views.get(list);
    if (!open) throw new Failure('NOT_FOUND', { what: 'list', name: list });
    const { unsearched, ...marked } = open.view.listed;
    open.marked = marked;
    return { count: marked.ids.length, unsearched };
  }

  /** Where the marked leases are, and how many. NOT_FOUND. */
  marked(list: string): { readonly connection: ConnectionRef; readonly count: number } {
    const { open, marked } = this.#markedIn(list);
    return { connection: open.connection, count: marked.ids.length };
  }

  /** Counts the keys of the marked leases. NOT_FOUND, OTHER_CLUSTER. */
  countMarked(list: string, signal?: AbortSignal) {
    const { open, marked } = this.#markedIn(list);
    const how = { signal, ...asReadFrom(marked.expected) };
    return countAll(marked.ids, (id) => this.countKeys(open.connection, hexId(id), how));
  }

  /** Starts a job that revokes the marked leases, and returns its ID. NOT_FOUND. */
  revokeMarked(list: string): string {
    const { open, marked } = this.#markedIn(list);
    const { connection } = open;
    open.marked = null;
    const leases = this.#of(connection);
    const told = new Set(marked.ids.slice(0, RECORDED_REVOKES));
    const revoke = async (id: bigint, signal: AbortSignal) => {
      const send = () => leases.source.revoke(id, signal, marked.expected);
      await (told.has(id) ? this.#recorded(connection, revokeCommand(hexId(id)), send) : send());
      leases.stopKeepAlive(id);
      leases.ended(id);
    };
    return this.#options.jobs.run({
      kind: 'revokeLeases',
      about: {},
      connection,
      work: async (report) => {
        report.progress({ done: 0, total: marked.ids.length, unit: 'leases' });
        await leases.source.holdJob(report.signal);
        return revokeAll(marked.ids, (id) => revoke(id, report.signal), report);
      },
    }).id;
  }

  /** Disposes of the leases of connections that are gone. */
  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#leases.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#leases.dispose();
  }

  #markedIn(list: string) {
    const open = this.#views.get(list);
    if (!open?.marked) throw new Failure('NOT_FOUND', { what: 'list', name: list });
    return { open, marked: open.marked };
  }

  /** The attached keys; null when the user may not read them all. */
  async #keysOf(
    connection: ConnectionRef,
    id: string,
    { clusterId, epoch, ...how }: AskOptions & Pick<CallOptions, 'heldAs'>,
  ): Promise<readonly Uint8Array[] | null> {
    try {
      const options = { ...how, keys: true, ...expectedClusterOf({ clusterId, epoch }) };
      return (await this.#of(connection).source.timeToLive(idOf(id), options)).keys;
    } catch (error) {
      if (error instanceof Failure && error.code === 'PERMISSION_DENIED') return null;
      throw error;
    }
  }

  async #renew(connection: ConnectionRef, id: string, signal?: AbortSignal): Promise<number> {
    const leases = this.#of(connection);
    const askedAt = this.#clock();
    try {
      const ttl = await leases.source.keepAlive(idOf(id), signal);
      leases.renewed(idOf(id), ttl, { askedAt, answeredAt: this.#clock() });
      return ttl;
    } catch (error) {
      if (error instanceof Failure && error.code === 'LEASE_NOT_FOUND') leases.ended(idOf(id));
      throw error;
    }
  }

  #recorded<T>(connection: ConnectionRef, command: EtcdctlCommand, run: () => Promise<T>): Promise<T> {
    return recorded(this.#options.recorder, { connection, area: 'leases', command }, run);
  }

  #of(connection: ConnectionRef): ConnectionLeases {
    return this.#leases.get(connection);
  }

  /** Opening the leases is recorded once, however often they are listed afterwards. */
  #leasesOf(connection: ConnectionRef): ConnectionLeases {
    const { source, recorder, log } = this.#options;
    const action = { connection, area: 'leases', command: listCommand } as const;
    const listed = (failure: FailureValue | null) => recorder.record(action, failure);
    return new ConnectionLeases(source(connection), this.#clock, listed, log);
  }
}

/** A signed 64-bit number, as in etcd. */
function idOf(hex: string): bigint {
  return BigInt.asIntN(64, BigInt(`0x${hex}`));
}
