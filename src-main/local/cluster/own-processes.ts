import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { clusterArgument } from '../process/plan';
import { hasArgument, isNodeProcess, otherProgram } from '../process/process-entry';
import type { Command, NodeIdentity, ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';
import { areValidNodes, type ClusterRecord, type NodeRecord } from '../record/record';

interface OwnProcess {
  readonly entry: ProcessEntry;
  readonly identity: NodeIdentity;
}

/**
 * The processes that name this cluster and one of its folders in their arguments, as only this app starts them. The record
 * would say which program they run; without it, that is whatever the system shows now, and it must stay that.
 */
export function ownProcesses(
  folder: string,
  processes: readonly ProcessEntry[],
  table: ProcessTable,
): OwnProcess[] {
  const own = processes.filter(({ command }) => hasArgument(command, clusterArgument(basename(folder))));
  if (own.length === 0) return [];
  return foldersIn(folder).flatMap((name) => {
    const dataFolder = join(folder, name, 'data');
    for (const entry of own) {
      const unknown = { name, dataFolder, path: '', executable: '', runs: null };
      const identity = { ...unknown, runs: otherProgram(entry, unknown) };
      const isOurs = isNodeProcess(entry, identity) && !table.worksElsewhere?.(entry.pid, join(folder, name));
      if (isOurs) return { entry, identity };
    }
    return [];
  });
}

function foldersIn(folder: string): string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    // A node's folder may be a link to another disk.
    return entries.filter((entry) => entry.isDirectory() || entry.isSymbolicLink()).map(({ name }) => name);
  } catch {
    return [];
  }
}

/**
 * Corrects a record that is older than its running processes, such as one from a backup: adds the nodes that it lacks, and takes
 * the ports that they use. Returns it unchanged if the result would not be valid.
 */
export function withRunning(record: ClusterRecord, running: readonly OwnProcess[]): ClusterRecord {
  const byName = new Map(record.nodes.map((node) => [node.name, node]));
  for (const { entry, identity } of running) {
    const { name, runs } = identity;
    const [known, address] = [byName.get(name), addressOf(entry.command)];
    if (!address || address.clientPort === known?.clientPort) continue;
    const node = known ?? { name, fate: { kind: 'running' }, logOffset: 0, runs: runs ?? undefined };
    byName.set(name, { ...node, ...address });
  }
  const nodes = [...byName.values()];
  return areValidNodes(nodes) ? { ...record, nodes } : record;
}

/** Reads back what `nodeArguments` has written; null when the ports are missing. */
function addressOf(
  command: Command,
): Pick<NodeRecord, 'clientPort' | 'peerPort' | 'listensAt' | 'hasPeerTls'> | null {
  const words = command.kind === 'arguments' ? command.all : command.line.split(' ');
  const urlOf = (flag: string) => words.find((word) => word.startsWith(`--${flag}-urls=`)) ?? '';
  const portOf = (flag: string) => Number(/=https?:\/\/127\.0\.0\.1:(\d+)$/.exec(urlOf(flag))?.[1]);
  const [clientPort, peerPort] = [portOf('listen-client'), portOf('initial-advertise-peer')];
  if (!clientPort || !peerPort) return null;
  const listensAt = portOf('listen-peer') || 'socket';
  return {
    clientPort,
    peerPort,
    listensAt: listensAt === peerPort ? undefined : listensAt,
    hasPeerTls: urlOf('listen-peer').includes('=https:') || undefined,
  };
}
