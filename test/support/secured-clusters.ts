import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { silentLog } from '../../src-main/base/log';
import type { EtcdClient } from '../../src-main/etcd/client/client';
import { ClusterClients } from '../../src-main/local/cluster-clients';
import type { LocalClusters } from '../../src-main/local/local-clusters';
import { localShell } from '../../src-main/local/shell';
import { cleanEnv } from './etcd/clean-env';
import { allNodes, clusterOf, leader, type LocalFixture } from './local-clusters';
import { until } from './until';

const run = promisify(execFile);

/** Waits until all nodes are up, authentication is as the cluster wants it, and every member tells its status. */
export async function settled(clusters: LocalClusters, id: string): Promise<void> {
  await allNodes(clusters, id, 'up');
  await until('authentication is on', () => !clusterOf(clusters, id).awaitsAuth);
  await until('all have joined', () => clusterOf(clusters, id).nodes.every(({ joins }) => joins === null));
  await leader(clusters, id);
  const rows = () => clusters.observer(id).state.value.rows;
  await until(
    () => `all tell their status: ${JSON.stringify(rows().map(({ failure }) => failure))}`,
    () => rows().every(({ status, failure }) => status !== null && failure === null),
  );
}

/** The engine's client of a cluster, for the rest of the test. */
export function engineClient(clusters: LocalClusters, id: string): EtcdClient {
  const clients = new ClusterClients(clusters, silentLog);
  onTestFinished(() => clients.dispose());
  return clients.client(id);
}

/** Runs etcdctl with the variables of the cluster's terminal, except those in `without`. */
export function terminalOf(fixture: LocalFixture, clusters: LocalClusters, id: string, ...without: string[]) {
  return async (...args: string[]): Promise<string> => {
    const { env } = localShell(clusterOf(clusters, id), null, null, clusters.protection(id).user.value);
    const kept = Object.entries(env).filter(([name]) => !without.includes(name));
    const options = { env: { ...cleanEnv(), ...Object.fromEntries(kept) }, timeout: 20_000 };
    return (await run(join(fixture.etcd.folder, 'etcdctl'), args, options)).stdout.trim();
  };
}
