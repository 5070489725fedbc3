import { join } from 'node:path';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { ConnectionSpec } from '@shared/contract/connections';
import { Failure } from '../base/failure';
import type { Connections } from '../connections/connections';
import type { RemoteConnections } from '../connections/remotes';
import type { LocalClusters } from '../local/local-clusters';
import type { Implementer } from '../rpc/implementer';
import { envSnippet, programSnippet } from './connect/files';
import { settingsOf } from './connect/settings';
import { exportSnippet } from './export/files';

interface Needs {
  readonly dataFolder: string;
  readonly clusters: Pick<LocalClusters, 'state'>;
  readonly connections: Pick<Connections, 'specOfAll' | 'shell'>;
  readonly remotes: Pick<RemoteConnections, 'forPrograms'>;
}

/** Registers "Connect" and "Export as…". */
export function snippetsArea(
  { dataFolder, clusters, connections, remotes }: Needs,
  os: Implementer['snippets'],
) {
  async function specOf(connection: ConnectionRef): Promise<ConnectionSpec<string | null>> {
    if (connection.kind === 'remote') return remotes.forPrograms(connection.id);
    // A shell leaves out learners, and the ports that another program has taken.
    const { env } = await connections.shell(connection, null);
    return {
      ...(await connections.specOfAll(connection)),
      endpoints: env['ETCDCTL_ENDPOINTS']?.split(',') ?? [],
    };
  }

  const router = {
    connect: os.connect.handler(async ({ input: { connection, form, withPassword } }) => {
      const spec = await specOf(connection);
      const noted = settingsOf(spec, join(dataFolder, 'certificates'));
      const password = withPassword ? (spec.user?.password ?? null) : null;
      const snippet = form === 'env' ? envSnippet(noted, password) : await programSnippet(noted, form);
      return { ...snippet, settings: noted.settings };
    }),
    export: os.export.handler(({ input }) => {
      const cluster = clusters.state.value.clusters.find(({ id }) => id === input.cluster);
      if (!cluster) throw new Failure('NOT_FOUND', { what: 'cluster', name: input.cluster });
      return exportSnippet(cluster, input.form);
    }),
  };
  return { router };
}
