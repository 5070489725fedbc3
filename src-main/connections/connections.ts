import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { ConnectionSpec } from '@shared/contract/connections';
import type { HeldWrites } from '@shared/contract/members';
import { type Live, LiveValue } from '../base/live';
import type { EtcdClient } from '../etcd/client/client';
import { pinnedTo } from '../etcd/client/pinned';
import type { MembersSource } from '../members/source';
import type { RemoteConnections } from './remotes';
import type { ConnectionShell } from './remote-shell';

/** The local clusters, each of which is a connection. NOT_FOUND when the ID is unknown. */
export interface LocalConnections {
  has(cluster: string): boolean;
  client(cluster: string): EtcdClient;
  members(cluster: string): MembersSource;
  spec(cluster: string): ConnectionSpec;
  shell(cluster: string, member: string | null): Promise<ConnectionShell>;
}

type Remotes = Pick<
  RemoteConnections,
  'has' | 'isSnapshot' | 'originOf' | 'state' | 'client' | 'members' | 'spec' | 'shell'
>;

/** Everything that a window can connect to, local or remote. NOT_FOUND when a connection does not exist. */
export class Connections {
  readonly #local: LocalConnections;
  readonly #remote: Remotes;
  readonly #held = new LiveValue<HeldWrites>([]);
  readonly #followed = new WeakSet<EtcdClient>();
  readonly #holding = new Map<EtcdClient, HeldWrites[number]>();

  constructor(local: LocalConnections, remote: Remotes) {
    this.#local = local;
    this.#remote = remote;
  }

  /** The writes that wait for a leader, for each connection that has any. */
  get held(): Live<HeldWrites> {
    return this.#held;
  }

  has(ref: ConnectionRef): boolean {
    return ref.kind === 'local' ? this.#local.has(ref.cluster) : this.#remote.has(ref.id);
  }

  /** Whether it is a snapshot file, which has keys and their history, but no running members. */
  isSnapshot(ref: ConnectionRef): boolean {
    return ref.kind === 'remote' && this.#remote.isSnapshot(ref.id);
  }

  /** The saved connection that an unsaved one was opened like; any other is its own origin. */
  originOf(ref: ConnectionRef): ConnectionRef {
    return ref.kind === 'local' ? ref : { ...ref, id: this.#remote.originOf(ref.id) };
  }

  /** The connection that a snapshot is a backup of; null when that is not known, and for any other connection. */
  backupOf(ref: ConnectionRef): ConnectionRef | null {
    if (ref.kind === 'local') return null;
    return this.#remote.state.value.snapshots.find(({ id }) => id === ref.id)?.origin ?? null;
  }

  /**
   * The client, shared by all callers and disposed of with the connection. For other errors see
   * `RemoteConnections`. A connection that is pinned to a revision gets a view of it: see `pinnedTo`.
   */
  client(ref: ConnectionRef): EtcdClient {
    const client = ref.kind === 'local' ? this.#local.client(ref.cluster) : this.#remote.client(ref.id);
    if (!this.#followed.has(client)) this.#follow(presentOf(ref), client);
    return ref.at === undefined ? client : pinnedTo(client, BigInt(ref.at));
  }

  /** The listener lives as long as the client. */
  #follow(connection: ConnectionRef, client: EtcdClient): void {
    this.#followed.add(client);
    const { state } = client.held;
    state.onChange(() => {
      if (state.value.length === 0) this.#holding.delete(client);
      else this.#holding.set(client, { connection, writes: [...state.value] });
      this.#held.value = [...this.#holding.values()];
    });
  }

  members(ref: ConnectionRef): MembersSource {
    return ref.kind === 'local' ? this.#local.members(ref.cluster) : this.#remote.members(ref.id);
  }

  /** What another thread or process needs to reach the endpoints that this connection's client uses now. PASSWORD_MISSING. */
  async spec(ref: ConnectionRef): Promise<ConnectionSpec> {
    return { ...(await this.specOfAll(ref)), endpoints: this.client(ref).endpoints };
  }

  /** As `spec`, but also with the local nodes that are down. Another etcd may answer at their addresses. */
  async specOfAll(ref: ConnectionRef): Promise<ConnectionSpec> {
    return ref.kind === 'local' ? this.#local.spec(ref.cluster) : this.#remote.spec(ref.id);
  }

  /** What a shell needs so that its etcdctl talks to the connection, or to one of its members. */
  shell(ref: ConnectionRef, member: string | null): Promise<ConnectionShell> {
    return ref.kind === 'local' ? this.#local.shell(ref.cluster, member) : this.#remote.shell(ref.id, member);
  }
}
