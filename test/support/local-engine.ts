import { silentLog } from '../../src-main/base/log';
import { LiveValue } from '../../src-main/base/live';
import { CommandLog } from '../../src-main/etcdctl/command-log';
import { launcher } from './launcher';
import { type LocalTask, localTasks } from './local-tasks';
import { until } from './until';
import { LocalClusters } from '../../src-main/local/local-clusters';

/**
 * The engine part that runs local clusters, as a process that a test can kill. Prints its state, a JSON line at each
 * change, and does one thing: it creates a cluster of three, and then does one of `localTasks` to it; deletes all clusters; or changes
 * their etcd without end.
 */
async function main([
  folder = '',
  binary = '',
  version = '',
  task = 'create',
]: readonly string[]): Promise<void> {
  const clusters = await LocalClusters.open({
    folder,
    toolchain: { resolve: (path) => Promise.resolve({ path: path ?? binary, version }) },
    users: new LiveValue(new Map()),
    refreshMs: () => 1000,
    launcher,
    commands: new CommandLog(),
    log: silentLog,
  });
  const tell = () => process.stdout.write(`${JSON.stringify(clusters.state.value)}\n`);
  clusters.state.onChange(tell);
  const all = clusters.state.value.clusters;
  if (task === 'delete') {
    for (const { id, name } of all) await clusters.remove(id, name);
    return;
  }
  while (task === 'change etcd') {
    for (const path of ['/opt/one/etcd', '/opt/two/etcd']) {
      for (const { id } of all) await clusters.setEtcd(id, path);
    }
  }
  const tuning = {
    heartbeatMs: 100,
    electionMs: 1000,
    quotaBytes: 0,
    snapshotCount: null,
    autoCompaction: null,
    extraFlags: [],
  };
  const id = await clusters.create({ name: 'local', size: 3, etcdPath: null, tuning, firstPort: null });
  if (!(task in localTasks)) return;
  await until('all are up', () =>
    clusters.state.value.clusters[0]?.nodes.every(({ state }) => state.kind === 'up'),
  );
  // Says that it begins.
  await clusters.rename(id, task);
  await localTasks[task as LocalTask](clusters, id);
}

void main(process.argv.slice(2));
