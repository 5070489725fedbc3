import type { ConnectionSpec } from '@shared/contract/connections';
import { type Cluster, strandedNodes } from '@shared/contract/local';
import { Failure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import type { Log } from '../base/log';
import { EtcdClient } from '../etcd/client/client';
import { openCredentials } from '../etcd/client/credentials';
import { isLeaderLost } from '../members/leader';
import type { LocalClusters } from './local-clusters';
import { runningUrls } from './running-urls';

type Clusters = Pick<LocalClusters, 'state' | 'observer' | 'protection'>;

/**
 * An etcd client for each local cluster in use, with its nodes that run as endpoints (see `runningUrls`). It is disposed
 * of with its cluster.
 */
export class ClusterClients implements Disposable {
  readonly #clusters: Clusters;
  readonly #log: Log;
  readonly #clients = new Map<string, EtcdClient>();
  readonly #store = new DisposableStore();

  /** What the observer of a cluster knows of it, its client knows as well. */
  constructor(clusters: Clusters, log: Log) {
    this.#clusters = clusters;
    this.#log = log;
    this.#store.add(clusters.state.onChange(() => this.#follow()));
  }

  /** NOT_FOUND when the cluster does not exist. */
  client(cluster: string): EtcdClient {
    const endpoints = this.#endpointsOf(cluster);
    if (!endpoints) throw new Failure('NOT_FOUND', { what: 'cluster', name: cluster });
    const known = this.#clients.get(cluster);
    if (known) return known;
    const { lineage, state } = this.#clusters.observer(cluster);
    const { credentials: own, tls, user } = this.#clusters.protection(cluster);
    // Without TLS, the default finds out what else answers at a node's port.
    const security = tls ? own.security : undefined;
    const credentials = {
      ...openCredentials({ user: null, tls: null, security, lineage }),
      tokens: own.tokens,
    };
    const leaderLost = () => isLeaderLost(state.value);
    const cutOff = () => {
      const found = this.#find(cluster);
      return found ? runningUrls(strandedNodes(found, state.value.leader?.name ?? null)) : [];
    };
    const client = this.#store.add(
      new EtcdClient({ endpoints, credentials, leaderLost, cutOff, log: this.#log }),
    );
    // The listener lives as long as the cluster.
    user.onChange(() => client.reconnect({ credentials }));
    this.#clients.set(cluster, client);
    return client;
  }

  /** How to reach all nodes of a cluster, also those that do not run now. NOT_FOUND. */
  spec(cluster: string): ConnectionSpec {
    const found = this.#find(cluster);
    if (!found) throw new Failure('NOT_FOUND', { what: 'cluster', name: cluster });
    const { tls, user } = this.#clusters.protection(cluster);
    return { endpoints: found.nodes.map(({ clientUrl }) => clientUrl), user: user.value, tls };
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
    return this.#clusters.state.value.clusters.find(({ id }) => id === cluster);
  }

  #endpointsOf(cluster: string): readonly string[] | null {
    const found = this.#find(cluster);
    return found ? runningUrls(found.nodes) : null;
  }
}
