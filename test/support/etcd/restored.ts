import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { cleanEnv } from './clean-env';
import { planCluster, type TestCluster } from './etcd';

/** Restores a snapshot with etcd's own tool and `flags`, and starts a cluster of one node from it. */
export async function startRestored(
  folder: string,
  file: string,
  flags: readonly string[] = [],
): Promise<TestCluster> {
  const cluster = await planCluster({ folder, size: 1 });
  const node = cluster.node('n1');
  const tool = join(folder, existsSync(join(folder, 'etcdutl')) ? 'etcdutl' : 'etcdctl');
  const member = [
    `--name=${node.name}`,
    `--data-dir=${node.dataFolder}`,
    `--initial-advertise-peer-urls=${node.peerUrl}`,
    `--initial-cluster=${node.name}=${node.peerUrl}`,
  ];
  try {
    await promisify(execFile)(tool, ['snapshot', 'restore', file, ...member, ...flags], { env: cleanEnv() });
    node.start();
    await cluster.healthy();
    return cluster;
  } catch (error) {
    await cluster.dispose();
    throw error;
  }
}
