import type { Site } from '@shared/contract/patterns';
import type { Disposable } from '../../base/lifecycle';
import type { Log } from '../../base/log';
import { type Held, RefCounted } from '../../base/ref-counted';
import type { EtcdClient } from '../../etcd/client/client';
import { SiteView } from './site-view';

/** A site's history goes on for this long after the last window left it. Milliseconds. */
const LINGER_MS = 5 * 60_000;

/** The sites of one connection that somebody looks at. */
export class Sites implements Disposable {
  readonly #client: () => EtcdClient;
  readonly #log: Log;
  readonly #views = new Map<string, RefCounted<SiteView>>();

  constructor(client: () => EtcdClient, log: Log) {
    this.#client = client;
    this.#log = log;
  }

  hold(site: Site): Held<SiteView> {
    for (const [name, { value }] of this.#views) if (value === null) this.#views.delete(name);
    const name = `${site.pattern} ${site.prefix}`;
    const view =
      this.#views.get(name) ?? new RefCounted(() => new SiteView(this.#client(), site, this.#log), LINGER_MS);
    this.#views.set(name, view);
    return view.hold();
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#views.values()].map((view) => view.dispose()));
  }
}
