import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { peerUrlsIn } from '../data/identity';
import { clientUrl, peerUrl } from '../process/plan';
import { hasArgument } from '../process/process-entry';
import { portsOf } from '../record/ports-of';
import type { ClusterRecord } from '../record/record';
import type { UnreadableRecord } from '../record/record-store';
import { givenPeerPortIn } from './given-port';
import { foldersIn, type OwnProcess } from './own-processes';

/**
 * Refuses a record that is older than the cluster in `folder`, such as one from a backup; null for a record that fits. With such a
 * record Quorate would leave nodes running unseen, dial the wrong ports, or undo a finished restore. A crash never leaves one,
 * because each change is saved before a node acts on it.
 */
export function refusalOfOutdated(
  record: ClusterRecord,
  folder: string,
  running: readonly OwnProcess[],
): UnreadableRecord | null {
  const [node] = [
    ...running.filter((process) => !isRecorded(process, record)).map(({ identity }) => identity.name),
    ...unlistedNodes(record, folder),
    ...(running.length === 0 && record.aside === undefined ? movedNodes(record, folder) : []),
    ...restoredNodes(record, folder),
  ];
  if (node === undefined) return null;
  const { name, keepRunning } = record;
  return {
    folder,
    problem: { kind: 'outdated', node },
    name,
    keepRunning,
    ports: [...portsOf(record).keys()],
  };
}

/** Whether the record has the node of this process, at the ports that the process uses. */
function isRecorded(
  { entry: { command }, identity }: OwnProcess,
  { nodes, security }: ClusterRecord,
): boolean {
  const node = nodes.find(({ name }) => name === identity.name);
  return (
    node !== undefined &&
    hasArgument(command, `--advertise-client-urls=${clientUrl(node, security)}`) &&
    hasArgument(command, `--initial-advertise-peer-urls=${peerUrl(node)}`)
  );
}

/** The nodes that have data but are not in the record. Removing a node deletes its folder first. */
function unlistedNodes({ nodes }: ClusterRecord, folder: string): string[] {
  return foldersIn(folder).filter(
    (name) =>
      /^n\d+$/.test(name) &&
      nodes.every((node) => node.name !== name) &&
      peerUrlsIn(join(folder, name, 'data')).length > 0,
  );
}

/**
 * The nodes that Quorate moved to a peer port that the record does not know, if there are several: they would not reach each other.
 * A single one does no harm, because the others learn its port when it starts.
 */
function movedNodes({ nodes }: ClusterRecord, folder: string): string[] {
  const known = nodes.flatMap((node) => [node.peerPort, node.movedFrom, ...(node.formerPeerPorts ?? [])]);
  const moved = nodes.filter(
    ({ name, peerPort }) => !known.includes(givenPeerPortIn(join(folder, name, 'data')) ?? peerPort),
  );
  return moved.length > 1 ? moved.map(({ name }) => name) : [];
}

/** The nodes that show that the record's unfinished restore has finished. Until then, only one node has new data beside the old. */
function restoredNodes({ nodes, aside }: ClusterRecord, folder: string): string[] {
  if (aside === undefined) return [];
  const has = (...path: string[]) => existsSync(join(folder, ...path));
  const restored = nodes.filter(({ name }) => has(name, `data-${aside}`) && has(name, 'data', 'member'));
  return restored.length > 1 ? restored.map(({ name }) => name) : [];
}
