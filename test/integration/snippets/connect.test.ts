import { createPrivateKey, generateKeyPairSync } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toText } from '@shared/bytes';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionDraft } from '@shared/contract/connections';
import type { ClusterSecurity } from '@shared/contract/local-security';
import type { ConnectForm } from '@shared/snippet-forms';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { type Engine, startEngine } from '../../../src-main/engine';
import { SettingsStore } from '../../../src-main/settings/settings';
import { type Client, messagePort, type Served } from '../../contract/transports';
import { draftOf, noTls } from '../../support/connection-draft';
import { firstEtcd } from '../../support/etcd/etcd';
import { enableAuth, startTlsCluster, type TlsCluster } from '../../support/etcd/secured';
import { kept } from '../../support/for-test';
import { launcher } from '../../support/launcher';
import { plan } from '../../support/local-clusters';
import { languagesAtHand, prepare, startCommand } from '../../support/patterns/programs';
import { moveFirstPort } from '../../support/ports';
import { savedIn } from '../../support/snippets';

type Language = Exclude<ConnectForm, 'env'>;
const languages = languagesAtHand().filter((each) => each !== 'etcdctl');
const LIMIT = { timeout: 180_000 };
const LONG = { ...LIMIT, tags: ['long'] };

// Wrong quoting would change this text in every language.
const ODD = `it's "ü" $HOME \\u0022 {{key}} %s`;
const PREFIX = `/${ODD}/`;

let folder: string;
let engine: Engine;
let served: Served;
let client: Client;
let remote: TlsCluster;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-test-snippets-'));
  await moveFirstPort();
  const host = {
    kind: 'serve',
    version: '1',
    openFolder: null,
    pickFile: null,
    launcher,
    terminal: false,
    secrets: null,
  } as const;
  const settings = new SettingsStore(folder, silentLog);
  engine = await startEngine({
    dataFolder: folder,
    settings,
    host,
    log: silentLog,
    path: firstEtcd().folder,
  });
  served = await messagePort(engine.router);
  ({ client } = await served.connect());
  remote = await startTlsCluster(join(folder, ODD), generateKeyPairSync('rsa', { modulusLength: 2048 }));
  for (const args of [
    ['put', `${PREFIX}hello`, 'inside'],
    ['put', 'hello', 'outside'],
    ['user', 'add', `${ODD}:a b`],
    ['user', 'add', 'somebody', '--no-password'],
    ['role', 'add', 'reader'],
    ['role', 'grant-permission', 'reader', 'read', 'hello'],
    ['user', 'grant-role', 'somebody', 'reader'],
    ['user', 'grant-role', ODD, 'root'],
  ])
    await remote.cluster.etcdctl(args);
  await enableAuth(remote.cluster);
});
afterAll(async () => {
  await served.dispose();
  await Promise.all([engine.dispose(), remote.cluster.dispose()]);
  await rm(folder, { recursive: true });
});

const snippetOf = (connection: ConnectionRef, form: ConnectForm, withPassword = false) =>
  client.snippets.connect({ connection, form, withPassword });

/** Runs a line of sh in a folder, and returns what it printed. */
async function sh(at: string, line: string, args: readonly string[] = [], variables = {}): Promise<string> {
  const program = kept(startCommand(['sh', '-c', `cd "$0" && ${line}`, at, ...args], variables));
  expect(await program.ended, program.output()).toBe(0);
  return program.output();
}

/** Runs the program of a connection, after the commands of its notes. */
async function run(connection: ConnectionRef, language: Language, password?: string): Promise<string> {
  const { files, notes } = await snippetOf(connection, language);
  const at = await savedIn(files);
  for (const note of notes) if ('command' in note) await sh(at, note.command);
  return sh(at, 'exec "$@"', await prepare(language, at), { ETCDCTL_PASSWORD: password });
}

async function saved(endpoint: string, more: Partial<ConnectionDraft>): Promise<ConnectionRef> {
  const { id } = await client.connections.save({ id: null, draft: draftOf([endpoint], more) });
  return { kind: 'remote', id };
}

const mutual = () => ({ ...noTls, ca: remote.ca, ...remote.client });
/** The server's certificate does not have this name. */
const byOtherName = () => remote.endpoint.replace('127.0.0.1', 'localhost');

describe.each(languages)('the %s program', (language) => {
  const options = language === 'node' || language === 'python' ? LIMIT : LONG;

  it('connects with certificates, a user and a namespace', options, async () => {
    const namespace = toText(Buffer.from(PREFIX));
    const connection = await saved(remote.endpoint, { tls: mutual(), user: ODD, password: 'a b', namespace });
    expect(await run(connection, language, 'a b')).toContain('Connected. hello = inside\n');
  });

  it('verifies another server name, with a key in an older format', LONG, async () => {
    const key = join(folder, 'pkcs1.key');
    await writeFile(
      key,
      createPrivateKey(await readFile(remote.client.key)).export({ type: 'pkcs1', format: 'pem' }),
    );
    const connection = await saved(byOtherName(), { tls: { ...mutual(), key, serverName: 'etcd.example' } });
    expect(await run(connection, language)).toContain('Connected. hello = outside\n');
  });
});

it.for(languages.filter((each) => each === 'go' || each === 'java'))(
  'the %s program can skip the check of the server',
  LONG,
  async (language) => {
    const connection = await saved(byOtherName(), { tls: { ...mutual(), ca: null, skipVerify: true } });
    expect(await run(connection, language)).toContain('Connected. hello = outside\n');
  },
);

it('the .env file of a saved connection never has its password, and works once that is set', async () => {
  const connection = await saved(remote.endpoint, { tls: mutual(), user: ODD, password: 'a b' });
  const { files, run: load } = await snippetOf(connection, 'env', true);
  expect(files[0]?.text).not.toContain('a b');
  const line = `${load} && ETCDCTL_PASSWORD='a b' etcdctl get hello`;
  expect(await sh(await savedIn(files), line)).toBe('hello\noutside\n');
});

async function local(security: ClusterSecurity, size: number) {
  const { cluster } = await client.local.create(plan(size, { security, name: `${security} ${size}` }));
  kept({ dispose: () => client.local.stop({ cluster }) });
  const abort = new AbortController();
  for await (const { clusters } of await client.local.watch({}, { signal: abort.signal })) {
    const now = clusters.find(({ id }) => id === cluster);
    if (now && !now.awaitsAuth && now.nodes.every(({ state }) => state.kind === 'up')) break;
  }
  abort.abort();
  const connection = { kind: 'local', cluster } as const;
  const env = await snippetOf(connection, 'env', true);
  await sh(await savedIn(env.files), `${env.run} && etcdctl put hello world`);
  return { connection, password: (await client.local.password({ cluster })).password ?? undefined };
}

it('a local cluster’s password is only in a .env file that was asked to have it', LIMIT, async () => {
  const { connection, password = '' } = await local('password', 1);
  const all = [snippetOf(connection, 'env'), ...languages.map((each) => snippetOf(connection, each, true))];
  expect(JSON.stringify(await Promise.all(all))).not.toContain(password);
});

it.for(['none', 'password', 'tls', 'mutual-tls'] as const)(
  'every program reads from a local cluster with the security %s, whose first node is down',
  LONG,
  async (security) => {
    const { connection, password } = await local(security, 3);
    await client.local.stopNode({ cluster: connection.cluster, node: 'n1' });
    for (const language of languages)
      expect(await run(connection, language, password), language).toContain('Connected. hello = world\n');
  },
);
