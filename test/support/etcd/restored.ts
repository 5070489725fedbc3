import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { cleanEnv } from './clean-env';
import { planCluster, type TestCluster } from './etcd';

/** Makes the data of a planned cluster's only node from a snapshot, with etcd's own tool and `flags`. */
export async function restoreInto(
  cluster: TestCluster,
  file: string,
  flags: readonly string[] = [],
): Promise<void> {
  const { name, dataFolder, peerUrl } = cluster.node('n1');
  const tool = join(cluster.folder, existsSync(join(cluster.folder, 'etcdutl')) ? 'etcdutl' : 'etcdctl');
  const member = [
    ...[`--name=${name}`, `--data-dir=${dataFolder}`],
    ...[`--initial-cluster=${name}=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`],
  ];
  await promisify(execFile)(tool, ['snapshot', 'restore', file, ...member, ...flags], { env: cleanEnv() });
}

/** Starts a cluster of one node from a snapshot. See `restoreInto`. */
export async function startRestored(
  folder: string,
  file: string,
  flags?: readonly string[],
): Promise<TestCluster> {
  const cluster = await planCluster({ folder, size: 1 });
  try {
    await restoreInto(cluster, file, flags);
    cluster.node('n1').start();
    await cluster.healthy();
    return cluster;
  } catch (error) {
    await cluster.dispose();
    throw error;
  }
}
