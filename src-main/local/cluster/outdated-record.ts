import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { allPeerUrlsIn, peerUrlsIn } from '../data/whose-data';
import { portIn } from '../process/plan';
import { type Command, flagValue, otherProgram } from '../process/process-entry';
import { areValidNodes, type ClusterRecord, type NodeRecord } from '../record/record';
import { foldersIn, type OwnProcess } from './own-processes';

/**
 * Corrects a record that is older than the cluster in `folder`, such as one from a backup. It gets the nodes that it lacks, and the
 * ports and programs that its nodes use. A correction that would make it invalid is left out.
 */
export function correctedRecord(
  record: ClusterRecord,
  folder: string,
  running: readonly OwnProcess[],
): ClusterRecord {
  let { nodes } = record;
  const correct = (changed: readonly NodeRecord[]) => {
    const others = nodes.flatMap((node) => (hasLostPorts(node, changed) ? displaced(folder, node) : node));
    const all = [...new Map([...others, ...changed].map((node) => [node.name, node])).values()];
    if (areValidNodes(all)) nodes = all;
  };
  correct(running.flatMap((each) => runningNode(record, each) ?? []));
  const aside = hasFinishedRecovery(record, folder) ? undefined : record.aside;
  if (running.length === 0 && aside === undefined) {
    correct(movedNodes(nodes, folder));
    correct(removedNodes(nodes, folder));
  }
  for (const name of foldersIn(folder)) {
    const node = nodes.some((each) => each.name === name) ? null : stoppedNode(folder, name);
    if (node) correct([node]);
  }
  return { ...record, nodes, aside };
}

/** Until a recovery can no longer be undone, only its first node has new data beside the old. */
function hasFinishedRecovery({ nodes, aside }: ClusterRecord, folder: string): boolean {
  if (aside === undefined) return false;
  const has = (...path: string[]) => existsSync(join(folder, ...path));
  return nodes.filter(({ name }) => has(name, `data-${aside}`) && has(name, 'data', 'member')).length > 1;
}

/** The nodes that have no folder any more, and that no other node's data lists. */
function removedNodes(nodes: readonly NodeRecord[], folder: string): readonly NodeRecord[] {
  const gone = nodes.filter(({ name, joins }) => !joins && !existsSync(join(folder, name)));
  return gone.flatMap((node) => {
    const listed = nodes.flatMap(({ name }) => allPeerUrlsIn(join(folder, name, 'data'))).map(portIn);
    const isListed = listed.some((port) => port === node.peerPort || port === node.movedFrom);
    return listed.length === 0 || isListed ? [] : { ...node, isRemoved: true };
  });
}

/** Whether a node was not found, and another one has one of its ports. */
function hasLostPorts({ name, clientPort, peerPort }: NodeRecord, found: readonly NodeRecord[]): boolean {
  const taken = found.flatMap((node) => [node.clientPort, node.peerPort]);
  return (
    found.every((node) => node.name !== name) && (taken.includes(clientPort) || taken.includes(peerPort))
  );
}

/** A node that has lost its ports was removed, or has moved to the ports that its data names. */
function displaced(folder: string, node: NodeRecord): readonly NodeRecord[] {
  if (!existsSync(join(folder, node.name))) return [];
  const { clientPort, peerPort } = stoppedNode(folder, node.name) ?? node;
  return [{ ...node, clientPort, peerPort, movedFrom: undefined }];
}

/** The node as it runs; null when its program is neither the cluster's nor an etcd. */
function runningNode({ nodes, etcd }: ClusterRecord, { entry, identity }: OwnProcess): NodeRecord | null {
  const { name } = identity;
  const runs = otherProgram(entry, { ...identity, ...etcd }) ?? undefined;
  const isEtcd =
    runs === undefined || /[\\/]etcd(\.exe)?$/.test(runs) || nodes.some((node) => node.runs === runs);
  const [known, address] = [nodes.find((node) => node.name === name), addressOf(entry.command)];
  if (!isEtcd || !address) return null;
  return { name, fate: { kind: 'running' }, logOffset: 0, ...known, ...address, runs };
}

/**
 * The nodes whose data names ports that the record lacks, with those ports. A single one keeps the record's ports, because the others
 * learn them when it starts. Two would not reach each other.
 */
function movedNodes(nodes: readonly NodeRecord[], folder: string): readonly NodeRecord[] {
  const known = nodes.flatMap(({ peerPort, movedFrom }) => [peerPort, movedFrom]);
  const moved = nodes.flatMap((node) => {
    const { clientPort, peerPort } = stoppedNode(folder, node.name) ?? node;
    return known.includes(peerPort) ? [] : { ...node, clientPort, peerPort, movedFrom: undefined };
  });
  return moved.length > 1 ? moved : [];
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
  const urlOf = (flag: string) => flagValue(command, `${flag}-urls`);
  const portOf = (flag: string) => portIn(urlOf(flag));
  const [clientPort, peerPort] = [portOf('listen-client'), portOf('initial-advertise-peer')];
  if (!clientPort || !peerPort) return null;
  const listensAt = portOf('listen-peer') ?? 'socket';
  return {
    clientPort,
    peerPort,
    listensAt: listensAt === peerPort ? undefined : listensAt,
    hasPeerTls: urlOf('listen-peer').startsWith('https:') || undefined,
  };
}
