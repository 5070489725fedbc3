import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ClientFault } from '@shared/contract/clients';
import { Failure } from '../base/failure';
import type { Disposable } from '../base/lifecycle';
import type { Log } from '../base/log';
import { PerConnection } from '../base/per-connection';
import type { Held } from '../base/ref-counted';
import type { EtcdClient } from '../etcd/client/client';
import type { LocalClusters } from '../local/local-clusters';
import { Findings } from './findings/findings';
import { changesIn } from './findings/history';
import { ClientObserver } from './observer';

/** A cluster's log and findings are kept for this long after their last user. Milliseconds. */
const KEPT_MS = 10 * 60_000;

interface Options {
  readonly clusters: LocalClusters;
  /** Quorate's own client of a cluster. */
  readonly etcdClient: (cluster: string) => EtcdClient;
  readonly isAlive: (pid: number) => boolean;
  readonly log: Log;
}

/** The programs that are connected to local clusters. Each method throws NOT_FOUND for a cluster that does not exist. */
export class Clients implements Disposable {
  readonly #options: Options;
  readonly #observers = new PerConnection(
    (ref) => this.#observe(ref.kind === 'local' ? ref.cluster : ref.id),
    KEPT_MS,
  );

  constructor(options: Options) {
    this.#options = options;
  }

  /** The cluster's observer, which follows the traffic while it is held. See its `ready`. */
  hold(cluster: string): Held<ClientObserver> {
    const observer = this.#observers.hold({ kind: 'local', cluster });
    const following = observer.value.follow();
    return {
      value: observer.value,
      async dispose() {
        await following.dispose();
        await observer.dispose();
      },
    };
  }

  /** Holds the observer while `use` works with it. */
  async with<T>(cluster: string, use: (observer: ClientObserver) => T | Promise<T>): Promise<T> {
    const held = this.hold(cluster);
    try {
      await held.value.ready();
      return await use(held.value);
    } finally {
      await held.dispose();
    }
  }

  /** CLIENT_GONE, as `reset`. */
  async disturb(cluster: string, client: string, fault: ClientFault): Promise<void> {
    const trouble = fault.kind === 'cut' ? fault : { ...fault, jitterMs: 0, bytesPerSecond: null };
    await this.#options.clusters.disturbClient(cluster, await this.#livingPid(cluster, client), trouble);
  }

  async reset(cluster: string, client: string): Promise<void> {
    await this.#options.clusters.resetClient(cluster, await this.#livingPid(cluster, client));
  }

  async restore(cluster: string, client: string): Promise<void> {
    const pid = await this.with(cluster, (observer) => observer.pidOf(client));
    if (pid !== null) await this.#options.clusters.healClient(cluster, pid);
  }

  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#observers.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#observers.dispose();
  }

  async #livingPid(cluster: string, client: string): Promise<number> {
    const pid = await this.with(cluster, (observer) => observer.pidOf(client));
    if (pid === null || !this.#options.isAlive(pid)) throw new Failure('CLIENT_GONE', {});
    return pid;
  }

  #observe(cluster: string): ClientObserver {
    const { clusters, etcdClient, isAlive, log } = this.#options;
    return new ClientObserver(
      {
        follow: (listener) => clusters.followTraffic(cluster, listener),
        faults: clusters.clientFaults(cluster),
        members: () => clusters.observer(cluster).state.value,
        current: () => clusters.state.value.clusters.find(({ id }) => id === cluster),
      },
      new Findings({ history: changesIn(() => etcdClient(cluster), log), isRunning: isAlive }),
    );
  }
}
