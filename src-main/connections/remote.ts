import { isDeepStrictEqual } from 'node:util';
import { isMisconfigured } from '@shared/contract/base/refusals';
import { specOf } from '@shared/contract/connection-spec';
import type { MembersState } from '@shared/contract/members';
import { isFailure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { type Live, LiveValue } from '../base/live';
import type { Log } from '../base/log';
import { EtcdClient } from '../etcd/client/client';
import { type Credentials, openCredentials } from '../etcd/client/credentials';
import { Lineage } from '../etcd/client/lineage';
import { Traffic } from '../etcd/adaptive-timeouts';
import { onRenewedUser } from '../etcd/tls/renewed-user';
import type { Link } from './link';
import { ObservedMembers } from './observed-members';
import type { ConnectionRecord } from './stored/records';
import type { ConnectionNow } from './remote-shell';
import { ShellEnds } from './shell-ends';

export interface RemoteOptions {
  /** Gets the password of the record's user when it is needed. */
  readonly password: (record: ConnectionRecord) => Promise<string>;
  /** Opens the record's route and certificates. */
  readonly link: (record: ConnectionRecord) => Link;
  /** Asked at each write. */
  readonly isReadOnly: (record: ConnectionRecord) => boolean;
  readonly intervalMs: () => number;
  readonly log: Log;
}

/** A connection in use. Its client and its members are created at first use. */
export class Remote implements Disposable {
  readonly #options: RemoteOptions;
  /** Shared by client and members: what one of them sees, the other knows. */
  readonly #lineage = new Lineage();
  readonly #traffic = new Traffic();
  readonly #now: LiveValue<ConnectionNow>;
  #link: Link;
  #shellEnds: ShellEnds | null = null;
  #client: EtcdClient | null = null;
  #members: ObservedMembers | null = null;
  #renewals: Disposable | null = null;

  constructor(record: ConnectionRecord, options: RemoteOptions) {
    this.#now = new LiveValue<ConnectionNow>({
      record,
      newPassword: null,
      clusters: [],
      formerClusters: [],
      spares: [],
      formerSpares: [],
    });
    this.#options = options;
    this.#link = options.link(record);
    this.#lineage.keep(record.endpoints);
    const { clusters } = this.#lineage;
    clusters.onChange(() => (this.#now.value = { ...this.#now.value, clusters: clusters.value ?? [] }));
    const { spares } = this.#lineage.clusterIdentity;
    spares.onChange(() => (this.#now.value = { ...this.#now.value, spares: spares.value }));
  }

  get now(): Live<ConnectionNow> {
    return this.#now;
  }

  /**
   * As `now`, but the members are polled while it has listeners. So different clusters are noticed even when no window shows
   * the connection.
   */
  get polled(): Live<ConnectionNow> {
    const now = this.#now;
    return {
      get value() {
        return now.value;
      },
      onChange: (listener) => {
        const store = new DisposableStore();
        store.add(now.onChange(listener));
        try {
          store.add(this.members.state.onChange(() => undefined));
        } catch (error) {
          // A terminal opens even with unusable certificates, and its etcdctl says what is wrong with them.
          if (!isFailure(error)) throw error;
        }
        return store;
      },
    };
  }

  /** It is replaced when the route, the TLS settings or their secrets change. */
  get link(): Link {
    return this.#link;
  }

  /** The sockets for etcdctl; null when it reaches the endpoints by itself. They end when the route or the TLS settings change. */
  get shellEnds(): ShellEnds | null {
    // etcdctl would verify the name of a socket's file.
    const hasTlsSocket = this.record.endpoints.some((endpoint) => endpoint.startsWith('unixs:'));
    if (!this.#link.way && !this.#link.holdsKey && !hasTlsSocket) return null;
    return (this.#shellEnds ??= new ShellEnds(() => this.client.reach));
  }

  get record(): ConnectionRecord {
    return this.#now.value.record;
  }

  /** CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH. */
  get client(): EtcdClient {
    const { endpoints } = this.record;
    this.#client ??= new EtcdClient({
      endpoints,
      credentials: this.#credentials(),
      leaderLost: () => this.#members?.leaderLost ?? false,
      log: this.#options.log,
    });
    return this.#client;
  }

  /** CERTIFICATE_UNREADABLE, CERTIFICATE_KEY_MISMATCH. */
  get members(): ObservedMembers {
    const { intervalMs, log } = this.#options;
    const { endpoints } = this.record;
    this.#members ??= new ObservedMembers({ endpoints, credentials: this.#credentials(), intervalMs, log });
    return this.#members;
  }

  /** What is known of its members now. */
  get seen(): MembersState | null {
    return this.#members?.state.value ?? null;
  }

  /**
   * Applies a changed record. Users of the connection continue with the new settings; a new name alone does not
   * reconnect. `password` is null when none was typed. `hasNewSecrets` is about those of the link.
   */
  change(record: ConnectionRecord, password: string | null, hasNewSecrets = false): void {
    const { record: before, newPassword, clusters, formerClusters, spares, formerSpares } = this.#now.value;
    this.#now.value = {
      ...this.#now.value,
      record,
      newPassword: password ?? (record.user === before.user ? newPassword : null),
      formerClusters: clusters.length > 0 ? clusters : formerClusters,
      formerSpares: spares.length > 0 ? spares : formerSpares,
    };
    const oldLink = this.#link;
    const isOtherLink = !isDeepStrictEqual(linkOf(before), linkOf(record));
    if (isOtherLink) {
      void this.#shellEnds?.dispose();
      this.#shellEnds = null;
    }
    if (hasNewSecrets || oldLink.isStuck(before.endpoints, this.#areAllFailing) || isOtherLink) {
      this.#link = this.#options.link(record);
      void oldLink.dispose();
    }
    const isSame =
      password === null &&
      this.#link === oldLink &&
      isDeepStrictEqual(whatConnects(before), whatConnects(record));
    // Only new connections can show that an endpoint no longer leads to several clusters.
    const mayLeadElsewhere =
      this.#lineage.clusterIdentity.isMixed || !isDeepStrictEqual(addressOf(before), addressOf(record));
    if (!isSame || mayLeadElsewhere) this.#reconnect(mayLeadElsewhere);
  }

  get #areAllFailing(): boolean {
    const rows = this.seen?.rows ?? [];
    return rows.length > 0 && rows.every(({ failure }) => failure !== null && isMisconfigured(failure.code));
  }

  /** Signing in as another user does not choose between different clusters, so it keeps what is known about the endpoints. */
  #reconnect(mayLeadElsewhere = false): void {
    const { endpoints } = this.record;
    void this.#renewals?.dispose();
    this.#renewals = null;
    if (mayLeadElsewhere) this.#lineage.restart(endpoints);
    this.#client?.reconnect({ ...(mayLeadElsewhere && { endpoints }), credentials: this.#credentials() });
    this.#members?.reconnect({ endpoints, credentials: this.#credentials() });
  }

  async dispose(): Promise<void> {
    void this.#renewals?.dispose();
    this.#client?.dispose();
    this.#members?.dispose();
    await Promise.all([this.#shellEnds?.dispose(), this.#link.dispose()]);
  }

  #credentials(): Credentials {
    const { record } = this;
    const { user, tls } = record;
    const spec = specOf(record, () => this.#options.password(record));
    const credentials = openCredentials({
      ...spec,
      security: this.#link.openSecurity(),
      way: this.#link.way,
      isReadOnly: () => this.#options.isReadOnly(this.record),
      lineage: this.#lineage,
      traffic: this.#traffic,
    });
    if (user === null && !this.#link.holdsKey)
      this.#renewals ??= onRenewedUser(tls, credentials.security.certificateUser, () => this.#reconnect());
    return credentials;
  }
}

function addressOf({ endpoints, tls, route }: ConnectionRecord): unknown {
  return [endpoints, tls.serverName, route];
}

function linkOf({ route, tls }: ConnectionRecord): unknown {
  return [route, tls];
}

function whatConnects({ endpoints, user, roundTripMs }: ConnectionRecord): unknown {
  return { endpoints, user, roundTripMs };
}
