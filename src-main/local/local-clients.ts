import type { ConnectionSpec } from '@shared/contract/connections';
import { type Cluster, type ClustersState, strandedNodes } from '@shared/contract/local';
import { Failure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Live } from '../base/live';
import type { Log } from '../base/log';
import { EtcdClient } from '../etcd/client/client';
import { openCredentials } from '../etcd/client/credentials';
import { isLeaderLost } from '../members/leader';
import type { MemberObserver } from '../members/observer';
import { runningUrls } from './running-urls';

/**
 * An etcd client for each local cluster in use, with its nodes that run as endpoints (see `runningUrls`). It is disposed
 * of with its cluster.
 */
export class LocalClients implements Disposable {
  readonly #state: Live<ClustersState>;
  readonly #observerOf: (cluster: string) => MemberObserver;
  readonly #log: Log;
  readonly #clients = new Map<string, EtcdClient>();
  readonly #store = new DisposableStore();

  /** What the observer of a cluster knows of it, its client knows as well. */
  constructor(state: Live<ClustersState>, observerOf: (cluster: string) => MemberObserver, log: Log) {
    this.#state = state;
    this.#observerOf = observerOf;
    this.#log = log;
    this.#store.add(state.onChange(() => this.#follow()));
  }

  /** NOT_FOUND when the cluster does not exist. */
  client(cluster: string): EtcdClient {
    const endpoints = this.#endpointsOf(cluster);
    if (!endpoints) throw new Failure('NOT_FOUND', { what: 'cluster', name: cluster });
    const known = this.#clients.get(cluster);
    if (known) return known;
    const { lineage, state } = this.#observerOf(cluster);
    const credentials = openCredentials({ user: null, tls: null, lineage });
    const leaderLost = () => isLeaderLost(state.value);
    const cutOff = () => {
      const found = this.#find(cluster);
      return found ? runningUrls(strandedNodes(found, state.value.leader?.name ?? null)) : [];
    };
    const client = this.#store.add(
      new EtcdClient({ endpoints, credentials, leaderLost, cutOff, log: this.#log }),
    );
    this.#clients.set(cluster, client);
    return client;
  }

  /** How to reach all nodes of a cluster, also those that do not run now. NOT_FOUND. */
  spec(cluster: string): ConnectionSpec {
    const found = this.#find(cluster);
    if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: cluster });
    return { endpoints: found.nodes.map(({ clientUrl }) => clientUrl), user: null, tls: null };
  }

  dispose(): Promise<void> {
    this.#clients.clear();
    return this.#store.dispose();
  }

  #follow(): void {
    for (const [cluster, client] of this.#clients) {
      const endpoints = this.#endpointsOf(cluster);
      if (endpoints) {
        if (endpoints.join() !== client.endpoints.join()) client.setEndpoints(endpoints);
        continue;
      }
      this.#clients.delete(cluster);
      void this.#store.release(client);
    }
  }

  #find(cluster: string): Cluster | undefined {
    return this.#state.value.clusters.find(({ id }) => id === cluster);
  }

  #endpointsOf(cluster: string): readonly string[] | null {
    const found = this.#find(cluster);
    return found ? runningUrls(found.nodes) : null;
  }
}
