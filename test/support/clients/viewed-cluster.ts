import { join } from 'node:path';
import { MAX_ROWS } from '@shared/contract/base/procedures';
import type {
  CallFilter,
  CallLogRow,
  CallRow,
  Client as ClientRow,
  ClientsState,
} from '@shared/contract/clients';
import type { Cluster, CreateCluster } from '@shared/contract/local';
import { onTestFinished } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { startEngine } from '../../../src-main/engine';
import { SettingsStore } from '../../../src-main/settings/settings';
import { type Client, messagePort } from '../../contract/transports';
import { etcdFolders } from '../etcd/etcd';
import { forTest } from '../for-test';
import { launcher } from '../launcher';
import { LocalFixture, plan } from '../local-clusters';
import { until } from '../until';

/** The first value of a stream. */
async function first<T>(stream: Promise<AsyncIterable<T>>): Promise<T> {
  for await (const value of await stream) return value;
  throw new Error('The stream was empty');
}

/** A local cluster in an engine of its own, seen through the contract as the Clients view sees it. It ends with the test. */
export class ViewedCluster {
  private constructor(
    readonly engine: Client,
    readonly cluster: string,
    /** The folder with etcd and etcdctl. */
    readonly programs: string,
  ) {}

  static async start(size: number, changes: Partial<CreateCluster> = {}): Promise<ViewedCluster> {
    const { folder, etcd } = await forTest(LocalFixture.make(etcdFolders().at(-1)));
    const abilities = { openFolder: null, pickFile: null, launcher, terminal: false, secrets: null };
    const host = { kind: 'serve', version: '1', ...abilities } as const;
    const settings = new SettingsStore(folder, silentLog);
    const options = { dataFolder: folder, settings, host, log: silentLog, path: etcd.folder };
    const { router } = await forTest(startEngine(options));
    const { client } = await (await forTest(messagePort(router))).connect();
    const { cluster } = await client.local.create(plan(size, changes));
    const viewed = new ViewedCluster(client, cluster, etcd.folder);
    await viewed.whole();
    return viewed;
  }

  get etcdctl(): string {
    return join(this.programs, 'etcdctl');
  }

  /** Opens the view until the test ends. */
  async open(): Promise<void> {
    const closed = new AbortController();
    onTestFinished(() => closed.abort());
    const states = await this.engine.clients.state({ cluster: this.cluster }, { signal: closed.signal });
    await states.next();
  }

  async local(): Promise<Cluster> {
    const found = (await first(this.engine.local.watch({}))).clusters.find(({ id }) => id === this.cluster);
    if (!found) throw new Error('The cluster is gone');
    return found;
  }

  async endpoints(): Promise<string[]> {
    return (await this.local()).nodes.map(({ clientUrl }) => clientUrl);
  }

  /** Waits until all members are up and follow a leader, and returns its name. */
  whole(): Promise<string> {
    const connection = { kind: 'local', cluster: this.cluster } as const;
    return until('the cluster is whole', async () => {
      const { health } = await first(this.engine.members.watch({ connection }));
      return health.isWhole && !(await this.local()).awaitsAuth && health.leader?.name;
    });
  }

  state(): Promise<ClientsState> {
    return first(this.engine.clients.state({ cluster: this.cluster }));
  }

  /** Waits for a client of which `holds` is true. */
  async client(holds: (client: ClientRow) => boolean): Promise<ClientRow> {
    let clients: ClientRow[] = [];
    return until(
      () => `${String(holds)} of ${JSON.stringify(clients)}`,
      async () => (clients = (await this.state()).clients).find(holds),
      { everyMs: 100 },
    );
  }

  details(client: string) {
    return first(this.engine.clients.details({ cluster: this.cluster, client }));
  }

  async rows(filter: CallFilter = {}): Promise<CallLogRow[]> {
    const rows: CallLogRow[] = [];
    for await (const { view, length } of await this.engine.clients.log.open({
      cluster: this.cluster,
      ...filter,
    })) {
      for (let from = 0; from < length; from += MAX_ROWS)
        rows.push(...(await this.engine.clients.log.rows({ view, from, to: length })).rows);
      break;
    }
    return rows;
  }

  async calls(filter: CallFilter = {}): Promise<CallRow[]> {
    return (await this.rows(filter)).filter((row) => row.kind === 'call');
  }
}
