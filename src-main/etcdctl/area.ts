import type { CommandRow } from '@shared/contract/etcdctl';
import type { Connections } from '../connections/connections';
import { keyInto } from '../etcd/namespace/ranges';
import type { Implementer } from '../rpc/implementer';
import { ListViews } from '../rpc/streams';
import type { CommandLog } from './command-log';
import { CommandView } from './command-view';
import { asCurl, asEtcdctl, asJson, curlNeeds } from './key-forms';

interface Needs {
  readonly commands: CommandLog;
  readonly connections: Pick<Connections, 'specOfAll' | 'client' | 'shell'>;
}

/** Registers the area of the etcdctl log. */
export function etcdctlArea({ commands: log, connections }: Needs, os: Implementer['etcdctl']) {
  const views = new ListViews<CommandRow>();
  const router = {
    open: os.open.handler(({ input, signal }) => views.open(new CommandView(log, input), signal)),
    rows: os.rows.handler(({ input }) => views.rows(input)),
    line: os.line.handler(({ input }) => ({ line: log.entry(input.seq)?.line ?? null })),
    environment: os.environment.handler(async ({ input }) => {
      const { env, etcdctl, notes } = await connections.shell(input.connection, null);
      const variables = Object.entries(env).filter(([name]) => name !== 'ETCDCTL_PASSWORD');
      return { variables: Object.fromEntries(variables), etcdctl, notes: [...notes] };
    }),
    keyAs: os.keyAs.handler(async ({ input: { form, connection, of: shown } }) => {
      if (form === 'json') return { text: asJson(shown), needs: null };
      const of = { ...shown, key: keyInto(connections.client(connection).namespace, shown.key) };
      if (form === 'etcdctl') return { text: asEtcdctl(of), needs: null };
      const spec = await connections.specOfAll(connection);
      if (connection.kind !== 'local') return { text: asCurl(of, spec), needs: curlNeeds(spec) };
      // The line takes the first endpoint, so the nodes that run come first.
      const endpoints = [...connections.client(connection).endpoints, ...spec.endpoints];
      return { text: asCurl(of, { ...spec, endpoints }), needs: 'gateway' };
    }),
  };
  return { router };
}
