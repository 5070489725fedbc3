import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { Disposable } from '../base/lifecycle';
import { PerConnection } from '../base/per-connection';
import type { Connections } from '../connections/connections';
import { type MemberMetrics, Scraper } from './scraper';

/** The metrics of the members of each connection. It asks nothing by itself. */
export class Metrics implements Disposable {
  readonly #scrapers: PerConnection<Scraper>;

  /** `addressesOf` gives the addresses that a remote connection names for metrics. */
  constructor(
    connections: Pick<Connections, 'client' | 'members' | 'originOf'>,
    addressesOf: (id: string) => readonly string[] | undefined = () => [],
  ) {
    const make = (connection: ConnectionRef): Scraper =>
      new Scraper(
        {
          client: () => connections.client(connection),
          members: () => connections.members(connection),
          addresses: () => (connection.kind === 'local' ? [] : (addressesOf(connection.id) ?? [])),
        },
        this.#scrapers.find(connections.originOf(connection)),
      );
    this.#scrapers = new PerConnection(make, Infinity);
  }

  /**
   * Every member, with its metrics or the reason why it has none. It scrapes them now, unless that was done within
   * `maxAgeMs`. Fails as `Connections.client` does.
   */
  async read(connection: ConnectionRef, maxAgeMs = 0): Promise<readonly MemberMetrics[]> {
    const scraper = this.scraperOf(connection);
    const known = scraper.round.value;
    return (Date.now() - known.at < maxAgeMs ? known : await scraper.scrape()).members;
  }

  scraperOf(connection: ConnectionRef): Scraper {
    return this.#scrapers.get(presentOf(connection));
  }

  retain(isThere: (connection: ConnectionRef) => boolean): Promise<void> {
    return this.#scrapers.retain(isThere);
  }

  dispose(): Promise<void> {
    return this.#scrapers.dispose();
  }
}
