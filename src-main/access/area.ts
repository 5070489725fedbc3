import { bytesEqual } from '@shared/bytes';
import type { Accounts } from '@shared/contract/access';
import { type ConnectionRef, presentOf } from '@shared/contract/base/connection-ref';
import type { ReadFrom } from '@shared/contract/base/read-from';
import { withoutLearners } from '@shared/contract/members';
import { recorded, type Recorder } from '../base/etcdctl/recorder';
import { DisposableStore } from '../base/lifecycle';
import { derived } from '../base/live';
import { PerConnection } from '../base/per-connection';
import type { Connections } from '../connections/connections';
import type { RemoteConnections } from '../connections/remotes';
import { expectedClusterOf } from '../etcd/expected-cluster';
import type { LocalClusters } from '../local/local-clusters';
import type { Area } from '../rpc/area';
import type { Implementer } from '../rpc/implementer';
import { serveLive } from '../rpc/streams';
import { AccountsReader } from './accounts-reader';
import { Edits } from './edits';
import { addService, addUserWithRoles, replacePermission } from './grants';
import { deleteUser, enableAuth, revokeRole, setPassword, type SignIn } from './own-access';
import { holdersOf, marksOf, permittedTo } from './questions';
import { serviceEnv } from './service-env';

interface Needs {
  readonly connections: Pick<Connections, 'client' | 'specOfAll' | 'members'>;
  readonly remotes: Pick<RemoteConnections, 'signIn' | 'recordOf'>;
  readonly clusters: Pick<LocalClusters, 'setUser'>;
  readonly commands: Recorder;
}

/** How often etcd is asked for changes while the area is shown, and for the key tree alone. Milliseconds. */
const LOOK_MS = { area: 5000, tree: 60_000 };
/** Reading everything is costly, so it is kept while the user works in other areas. Milliseconds. */
const LINGER_MS = 30 * 60_000;

/** Registers the area of users, roles and authentication. */
export function accessArea({ connections, remotes, clusters, commands }: Needs, os: Implementer['access']) {
  const readers = new PerConnection((to) => new AccountsReader(connections.client(to)), LINGER_MS);

  /** `everyMs` null asks etcd nothing. */
  function follow(connection: ConnectionRef, everyMs: number | null) {
    const held = new DisposableStore();
    const reader = held.add(readers.hold(presentOf(connection))).value;
    if (everyMs !== null) held.add(reader.follow(everyMs));
    return { state: reader.state, held };
  }

  /** Answers a question that is asked beside `watch`, which keeps the accounts current. */
  function answer<T>(connection: ConnectionRef, ask: (accounts: Accounts) => T, signal?: AbortSignal) {
    const { state, held } = follow(connection, null);
    return serveLive(
      derived(state, ({ accounts }) => accounts && ask(accounts)),
      signal,
      held,
    );
  }

  /** Runs the writes of an action. When they succeed, the accounts include them. */
  async function edit(
    { connection, ...from }: ReadFrom & { readonly connection: ConnectionRef },
    unsent: AbortSignal | undefined,
    run: (edits: Edits) => Promise<void>,
  ): Promise<void> {
    const edits = new Edits({
      client: connections.client(connection),
      expected: expectedClusterOf(from),
      unsent,
      record: (command, write) => recorded(commands, { connection, area: 'access', command }, write),
    });
    const held = readers.hold(presentOf(connection));
    const update = () => held.value.update(edits.touched, edits.count).finally(() => void held.dispose());
    await run(edits).catch((error: unknown) => {
      void update();
      throw error;
    });
    await update();
  }

  const signInOf =
    (connection: ConnectionRef): SignIn =>
    async (login) => {
      if (connection.kind === 'local') clusters.setUser(connection.cluster, login);
      else await remotes.signIn(connection.id, login);
    };

  /** A service dials the endpoints as the user typed them, not the local ends of a route. */
  async function addressOf(connection: ConnectionRef) {
    const saved = connection.kind === 'remote' ? remotes.recordOf(connection.id) : undefined;
    const { endpoints, tls } = saved ?? (await connections.specOfAll(connection));
    const { rows } = connections.members(connection).state.value;
    return { endpoints: withoutLearners(endpoints, rows), ca: tls?.ca ?? null };
  }

  const router = {
    watch: os.watch.handler(({ input, signal }) => {
      const { state, held } = follow(input.connection, LOOK_MS.area);
      return serveLive(state, signal, held);
    }),
    refresh: os.refresh.handler(async ({ input }) => {
      const held = readers.hold(presentOf(input.connection));
      await held.value.refresh();
      await held.dispose();
    }),
    holders: os.holders.handler(({ input: { connection, range }, signal }) =>
      answer(connection, (accounts) => holdersOf(accounts, range), signal),
    ),
    permitted: os.permitted.handler(({ input: { connection, user }, signal }) =>
      answer(connection, (accounts) => permittedTo(accounts, user), signal),
    ),
    marks: os.marks.handler(({ input: { connection }, signal }) => {
      const { state, held } = follow(
        connection,
        connections.client(connection).user === null ? null : LOOK_MS.tree,
      );
      const marks = derived(state, ({ accounts }) => (accounts ? marksOf(accounts) : []));
      return serveLive(marks, signal, held);
    }),
    addUser: os.addUser.handler(({ input, signal }) =>
      edit(input, signal, (edits) => addUserWithRoles(edits, input)),
    ),
    deleteUser: os.deleteUser.handler(({ input, signal }) =>
      edit(input, signal, (edits) => deleteUser(edits, input.user)),
    ),
    setPassword: os.setPassword.handler(({ input: { user: name, password, ...at }, signal }) =>
      edit(at, signal, (edits) => setPassword(edits, { name, password }, signInOf(at.connection))),
    ),
    grantRole: os.grantRole.handler(({ input, signal }) =>
      edit(input, signal, (edits) => edits.grantRole(input.user, input.role)),
    ),
    revokeRole: os.revokeRole.handler(({ input, signal }) =>
      edit(input, signal, (edits) => revokeRole(edits, input)),
    ),
    addRole: os.addRole.handler(({ input, signal }) =>
      edit(input, signal, (edits) => edits.addRole(input.role)),
    ),
    deleteRole: os.deleteRole.handler(({ input, signal }) =>
      edit(input, signal, (edits) => edits.deleteRole(input.role)),
    ),
    grantPermission: os.grantPermission.handler(({ input, signal }) =>
      edit(input, signal, (edits) => replacePermission(edits, input.role, input.permission)),
    ),
    revokePermission: os.revokePermission.handler(({ input, signal }) =>
      edit(input, signal, (edits) => edits.revokePermission(input.role, input.range)),
    ),
    addService: os.addService.handler(async ({ input: { user, password, permission, ...at }, signal }) => {
      const address = await addressOf(at.connection);
      await edit(at, signal, (edits) => addService(edits, { name: user, password }, permission));
      const prefix = bytesEqual(permission.key, Uint8Array.of(0)) ? new Uint8Array() : permission.key;
      return { env: serviceEnv({ ...address, user, prefix }) };
    }),
    enableAuth: os.enableAuth.handler(({ input, signal }) =>
      edit(input, signal, (edits) => enableAuth(edits, input.rootPassword, signInOf(input.connection))),
    ),
    disableAuth: os.disableAuth.handler(({ input, signal }) =>
      edit(input, signal, (edits) => edits.disableAuth()),
    ),
  };
  return {
    router,
    retain: (isThere) => readers.retain(isThere),
    dispose: () => readers.dispose(),
  } satisfies Area<unknown>;
}
