import { Failure } from '../../base/failure';
import { clusterIdIn, memberIdIn, peerUrlsIn } from '../data/identity';
import { votingNodes } from '../node/member-of';
import type { LocalNode } from '../node/node';
import { peerUrl } from '../process/plan';

/**
 * Throws NODE_DATA_OF_OTHER or NODE_DATA_OF_OTHER_CLUSTER for data that was copied from another node, which etcd would run as that
 * member for a second time. An unknown peer URL alone proves nothing, because the node may have got other ports.
 */
export function refuseDataOfOthers(node: LocalNode, all: readonly LocalNode[]): void {
  const { name, dataFolder: path } = node;
  const peers = peerUrlsIn(path);
  if (peers.length === 0 || peers.includes(peerUrl(node.record))) return;
  const other = all.find(({ record }) => peers.includes(peerUrl(record)));
  if (other) throw new Failure('NODE_DATA_OF_OTHER', { node: name, other: other.name, path });
  const theirs = all.flatMap((each) => (each === node ? [] : (clusterIdIn(each.dataFolder) ?? [])));
  const own = clusterIdIn(path);
  if (own !== null && theirs.length > 0 && !theirs.includes(own))
    throw new Failure('NODE_DATA_OF_OTHER_CLUSTER', { node: name, path });
}

/**
 * Throws NODE_DATA_MIXED when another node has the data of the same member, unless that member is this node. Restores with etcdutl's
 * default flags give all nodes the same IDs, and each would then lead a cluster of its own.
 */
export function refuseTwin(node: LocalNode, all: readonly LocalNode[]): void {
  const own = memberIdIn(node.dataFolder);
  const twin = own && all.find((each) => each !== node && memberIdIn(each.dataFolder) === own);
  if (twin && !peerUrlsIn(node.dataFolder).includes(peerUrl(node.record)))
    throw new Failure('NODE_DATA_MIXED', { node: node.name, other: twin.name });
}

/**
 * Throws NODE_DATA_MIXED unless more voters have data of the node's cluster than of others. While voters run, only they count. A restore keeps
 * the URLs and changes the cluster ID, so etcd would wait for ever with data from the wrong side of one.
 */
export function refuseMixedData(node: LocalNode, all: readonly LocalNode[]): void {
  const own = clusterIdIn(node.dataFolder);
  if (own === null) return;
  const voters = votingNodes(all);
  const running = voters.filter(({ lives }) => lives);
  const ids = (running.length > 0 ? running : voters).map(({ name, dataFolder }) => ({
    name,
    id: clusterIdIn(dataFolder),
  }));
  const others = ids.filter(({ id }) => id !== null && id !== own);
  const [other] = others;
  if (other && others.length >= ids.filter(({ id }) => id === own).length)
    throw new Failure('NODE_DATA_MIXED', { node: node.name, other: other.name });
}
