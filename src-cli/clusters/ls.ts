import { withoutRemoved } from '@shared/contract/nodes';
import { isAlive } from '@shared/local/running';
import { withEngine } from '../../src-main/control/client';
import type { Run } from '../frame/action';
import { FINE } from '../frame/exit';
import { texts } from '../texts/index';
import { clustersOf, connectionsOf, current } from './live';
import { endpointsOf } from './summary';
import { tableLines } from './table';

const words = texts.clusters.ls;

export const ls: Run<object> = async ({ output, signal }) => {
  const [local, remote] = await withEngine((engine) =>
    Promise.all([current(clustersOf(engine), signal), current(connectionsOf(engine), signal)]),
  );
  const clusters = local.clusters.map((cluster) => ({
    name: cluster.name,
    nodes: withoutRemoved(cluster.nodes).length,
    running: withoutRemoved(cluster.nodes).filter(isAlive).length,
    version: cluster.version,
    endpoints: endpointsOf(cluster),
    folder: cluster.folder,
  }));
  const connections = remote.connections.map(({ name, endpoints, user }) => ({ name, endpoints, user }));
  const rows = [
    ...clusters.map(({ name, nodes, running, version, endpoints }) => [
      name,
      running > 0 ? words.running(running, nodes) : words.stopped,
      version,
      endpoints.join(','),
    ]),
    ...connections.map(({ name, endpoints }) => [name, words.remote, '-', endpoints.join(',')]),
  ];
  await output.result({ clusters, connections }, () => tableLines(words.columns, rows).join('\n'));
  if (rows.length === 0 && !output.isJson) output.note(texts.clusters.choose.noneNext);
  for (const { folder } of local.unreadable) output.note(words.unreadable(folder));
  return FINE;
};
