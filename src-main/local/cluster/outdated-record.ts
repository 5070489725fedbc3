import { join } from 'node:path';
import { peerUrlsIn } from '../data/whose-data';
import { portIn } from '../process/plan';
import type { Command } from '../process/process-entry';
import { areValidNodes, type ClusterRecord, type NodeRecord } from '../record/record';
import { foldersIn, type OwnProcess } from './own-processes';

/**
 * Corrects a record that is older than the cluster in `folder`, such as one from a backup. It gets the nodes that it lacks, and the
 * ports that running nodes use. A correction that would make it invalid is left out.
 */
export function correctedRecord(
  record: ClusterRecord,
  folder: string,
  running: readonly OwnProcess[],
): ClusterRecord {
  let nodes = withRunning(record.nodes, running);
  if (!areValidNodes(nodes)) return record;
  for (const name of foldersIn(folder)) {
    const node = nodes.some((each) => each.name === name) ? null : stoppedNode(folder, name);
    if (node && areValidNodes([...nodes, node])) nodes = [...nodes, node];
  }
  return { ...record, nodes };
}

function withRunning(nodes: readonly NodeRecord[], running: readonly OwnProcess[]): NodeRecord[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  for (const { entry, identity } of running) {
    const { name, runs } = identity;
    const [known, address] = [byName.get(name), addressOf(entry.command)];
    if (!address || address.clientPort === known?.clientPort) continue;
    const node = known ?? { name, fate: { kind: 'running' }, logOffset: 0, runs: runs ?? undefined };
    byName.set(name, { ...node, ...address });
  }
  return [...byName.values()];
}

/** The node whose data is in that folder; null for any other folder. Removing a node deletes its folder. */
function stoppedNode(folder: string, name: string): NodeRecord | null {
  const [url = ''] = /^n\d+$/.test(name) ? peerUrlsIn(join(folder, name, 'data')) : [];
  const peerPort = portIn(url);
  if (peerPort === null) return null;
  return { name, clientPort: peerPort - 1, peerPort, fate: { kind: 'stopped' }, logOffset: 0, hasData: true };
}

/** Reads back what `nodeArguments` has written; null when the ports are missing. */
function addressOf(
  command: Command,
): Pick<NodeRecord, 'clientPort' | 'peerPort' | 'listensAt' | 'hasPeerTls'> | null {
  const words = command.kind === 'arguments' ? command.all : command.line.split(' ');
  const urlOf = (flag: string) => words.find((word) => word.startsWith(`--${flag}-urls=`)) ?? '';
  const portOf = (flag: string) => portIn(urlOf(flag));
  const [clientPort, peerPort] = [portOf('listen-client'), portOf('initial-advertise-peer')];
  if (!clientPort || !peerPort) return null;
  const listensAt = portOf('listen-peer') ?? 'socket';
  return {
    clientPort,
    peerPort,
    listensAt: listensAt === peerPort ? undefined : listensAt,
    hasPeerTls: urlOf('listen-peer').includes('=https:') || undefined,
  };
}
