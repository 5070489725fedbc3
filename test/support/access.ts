import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AccessState, Accounts } from '@shared/contract/access';
import type { ConnectionSpec } from '@shared/contract/connection-spec';
import { assert, onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import { startEngine } from '../../src-main/engine';
import { SettingsStore } from '../../src-main/settings/settings';
import { messagePort } from '../contract/transports';
import { launcher } from './launcher';
import { until } from './until';

type Spec = Pick<ConnectionSpec, 'endpoints'> & Partial<ConnectionSpec>;

/** An engine for one test, with a connection. `signal` aborts when the test ends. */
export async function openConnection(spec: Spec) {
  const dataFolder = await mkdtemp(join(tmpdir(), 'quorate-access-'));
  const host = {
    kind: 'serve',
    version: '1',
    openFolder: null,
    pickFile: null,
    launcher,
    terminal: false,
    secrets: null,
  } as const;
  const settings = new SettingsStore(dataFolder, silentLog);
  const engine = await startEngine({ dataFolder, settings, host, log: silentLog, path: '' });
  const served = await messagePort(engine.router);
  const { client } = await served.connect();
  const abort = new AbortController();
  const { signal } = abort;
  onTestFinished(async () => {
    abort.abort();
    await served.dispose();
    await engine.dispose();
    await rm(dataFolder, { recursive: true });
  });
  const opening = await client.connections.open({ spec: { tls: null, user: null, ...spec } }, { signal });
  const opened = await opening.next();
  assert(!opened.done);
  return { client, connection: opened.value, signal };
}

/** An engine for one test, with a connection whose users and roles it follows. */
export async function openAccess(spec: Spec) {
  const { client, connection, signal } = await openConnection(spec);

  /** The first value of a live procedure. */
  async function first<T>(open: (options: { signal: AbortSignal }) => Promise<AsyncIterator<T, unknown>>) {
    const own = new AbortController();
    const value = await (await open({ signal: own.signal })).next().finally(() => own.abort());
    assert(!value.done);
    return value.value;
  }
  const now = (): Promise<AccessState> => first((options) => client.access.watch({ connection }, options));

  return {
    access: client.access,
    connection,
    first,
    /** The accounts, as soon as they are read and `are` holds. */
    async accounts(are: (accounts: Accounts) => boolean = () => true): Promise<Accounts> {
      await until('the accounts are as expected', async () => {
        const { accounts, failure } = await now();
        return failure === null && accounts !== null && are(accounts);
      });
      const { accounts } = await now();
      assert(accounts);
      return accounts;
    },
    /** The lines of the etcdctl log. */
    async commands(): Promise<string[]> {
      const query = { connection: null, area: 'access', search: '' } as const;
      const list = await (await client.etcdctl.open(query, { signal })).next();
      assert(!list.done);
      const { view, length } = list.value;
      const { rows } = await client.etcdctl.rows({ view, from: 0, to: length });
      return rows.map(({ start }) => start);
    },
    /** Reads a key that only the role root allows. */
    read: () => client.keys.get({ connection, key: Buffer.from('/anywhere'), revision: null }),
  };
}
