import type { ClientFault, ClientsState } from '@shared/contract/clients';
import type { TrafficReport } from '../local/relay/traffic/report';
import { clientIdOf, ClientRecord, type Connection } from './client-record';

/** How many ended clients are listed: in all, and of one program, so that a loop of etcdctl hides no other. */
const [MAX_LISTED, MAX_LISTED_ALIKE] = [20, 3];
/** How many more are remembered, because a client that is between two connections has ended, too. */
const MAX_UNLISTED = 500;

/** The clients of one cluster, from its relay's reports. */
export class Roster {
  readonly #memberAt: (port: number) => string;
  readonly #records = new Map<string, ClientRecord>();
  /** The client of each connection. */
  readonly #owners = new Map<string, ClientRecord>();
  #forgotten = 0;
  #at = 0;

  /** `memberAt` gives the name of the node with that client port. */
  constructor(memberAt: (port: number) => string) {
    this.#memberAt = memberAt;
  }

  /** The time of the latest report; 0 before the first. */
  get at(): number {
    return this.#at;
  }

  find(client: string): ClientRecord | null {
    return this.#records.get(client) ?? null;
  }

  /** A connection and its client. Those of a report are known until `trim`. */
  originOf(id: string): { readonly client: ClientRecord; readonly connection: Connection } | null {
    const client = this.#owners.get(id);
    const connection = client?.connections.get(id);
    return client && connection ? { client, connection } : null;
  }

  /**
   * Turns the first report after a time without reports into the changes since then. It repeats connections that are already
   * counted, and lacks what the relay has forgotten meanwhile.
   */
  changesIn(first: TrafficReport): TrafficReport {
    const told = new Set([...first.connections, ...first.watches].map(({ id }) => id));
    const end = { at: this.#at, by: 'client' } as const;
    const ended = <T extends { id: string; end: object | null }>(items: Map<string, T>) =>
      [...items.values()].filter((item) => !item.end && !told.has(item.id)).map((item) => ({ ...item, end }));
    const records = [...this.#records.values()];
    const news = first.connections.filter(({ id, end }) => !end || end.at > this.#at || this.#owners.has(id));
    return {
      ...first,
      connections: [...records.flatMap(({ connections }) => ended(connections)), ...news],
      watches: [...records.flatMap(({ watches }) => ended(watches)), ...first.watches],
    };
  }

  take({ at, connections, watches, leases }: TrafficReport): void {
    this.#at = at;
    for (const connection of connections) {
      const known = this.originOf(connection.id);
      const client = known?.client ?? this.find(clientIdOf(connection)) ?? new ClientRecord(connection);
      this.#records.set(client.id, client);
      this.#owners.set(connection.id, client);
      client.take({ ...connection, member: known?.connection.member ?? this.#memberAt(connection.port) });
    }
    for (const watch of watches) {
      const origin = this.originOf(watch.connection);
      origin?.client.watches.set(watch.id, { ...watch, member: origin.connection.member });
    }
    for (const lease of leases) {
      const origin = this.originOf(lease.connection);
      origin?.client.leases.set(lease.id, { ...lease, member: origin.connection.member });
    }
    for (const client of this.#records.values()) client.sample(at);
  }

  /** Forgets the oldest of what has ended. `faults` go by a client's ID. */
  trim(faults: ReadonlyMap<string, ClientFault>): void {
    for (const client of this.#sorted(faults).unlisted.slice(MAX_UNLISTED)) {
      this.#records.delete(client.id);
      for (const id of client.connections.keys()) this.#owners.delete(id);
      this.#forgotten++;
    }
    for (const client of this.#records.values())
      for (const id of client.trim(this.#at)) this.#owners.delete(id);
  }

  list(faults: ReadonlyMap<string, ClientFault>): Pick<ClientsState, 'clients' | 'moreEnded'> {
    const { listed, unlisted } = this.#sorted(faults);
    return {
      clients: listed.map((client) => ({
        ...client.summary(this.#at),
        fault: faults.get(client.id) ?? null,
      })),
      moreEnded: unlisted.length + this.#forgotten,
    };
  }

  #sorted(faults: ReadonlyMap<string, ClientFault>) {
    const all = [...this.#records.values()];
    const isPresent = ({ id, endedAt }: ClientRecord) => endedAt === null || faults.has(id);
    const present = all.filter(isPresent).sort((one, other) => one.connectedAt - other.connectedAt);
    const ended = all.filter((client) => !isPresent(client));
    const [recent, unlisted]: [ClientRecord[], ClientRecord[]] = [[], []];
    for (const client of ended.sort((one, other) => (other.endedAt ?? 0) - (one.endedAt ?? 0))) {
      const alike = recent.filter(({ process }) => process?.name === client.process?.name);
      (recent.length < MAX_LISTED && alike.length < MAX_LISTED_ALIKE ? recent : unlisted).push(client);
    }
    return { listed: [...present, ...recent], unlisted };
  }
}
