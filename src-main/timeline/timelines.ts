import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import { type Disposable, DisposableStore, toDisposable } from '../base/lifecycle';
import { PerConnection } from '../base/per-connection';
import { type Held, RefCounted } from '../base/ref-counted';
import type { Connections } from '../connections/connections';
import type { LocalClusters } from '../local/local-clusters';
import type { LineSource } from '../logs/view';
import { LocalFeed } from './live/local-feed';
import { followStatus } from './live/status-feed';
import { Timeline } from './timeline';

/** A timeline, and the logs behind it. */
export interface Run {
  readonly timeline: Timeline;
  readonly logs: readonly LineSource[];
}

interface Kept extends Disposable {
  readonly timeline: Timeline;
  readonly feed: LocalFeed | RefCounted<Disposable>;
}

/** A remote cluster is still asked for this long after its timeline was closed. Milliseconds. */
const LINGER_MS = 5 * 60_000;

/** The timeline of each connection: of local clusters for as long as the app runs, of remote ones while somebody looks. */
export class Timelines implements Disposable {
  readonly #store = new DisposableStore();
  readonly #kept: PerConnection<Kept>;

  constructor(clusters: Pick<LocalClusters, 'state' | 'log'>, connections: Pick<Connections, 'members'>) {
    const make = (connection: ConnectionRef): Kept => {
      const timeline = new Timeline();
      const { state } = connections.members(connection);
      const seen = {};
      const feed =
        connection.kind === 'local'
          ? new LocalFeed(timeline, state, (node) => clusters.log(connection.cluster, node))
          : new RefCounted(() => followStatus(state, timeline, seen), LINGER_MS);
      return { timeline, feed, dispose: () => feed.dispose() };
    };
    this.#kept = this.#store.add(new PerConnection(make, Infinity));
    const take = () => {
      for (const cluster of clusters.state.value.clusters) {
        const { feed } = this.#kept.get({ kind: 'local', cluster: cluster.id });
        if (feed instanceof LocalFeed) feed.take(cluster);
      }
    };
    this.#store.add(clusters.state.onChange(take));
    take();
  }

  /** For those who add to it. Throws NOT_FOUND. */
  of(connection: ConnectionRef): Timeline {
    return this.#kept.get(connection).timeline;
  }

  /** For those who read it: it is up to date until the share is disposed of. Throws NOT_FOUND. */
  async hold(connection: ConnectionRef): Promise<Held<Run>> {
    const { timeline, feed } = this.#kept.get(connection);
    if (feed instanceof RefCounted) return { ...feed.hold(), value: { timeline, logs: [] } };
    return { ...toDisposable(() => undefined), value: { timeline, logs: await feed.logs() } };
  }

  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#kept.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#store.dispose();
  }
}
