import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { clusterArgument } from '@shared/local/node-flags';
import { hasArgument, isNodeProcess, otherProgram } from '../process/process-entry';
import type { NodeIdentity, ProcessEntry } from '../process/process-entry';
import type { ProcessTable } from '../process/process-table';

export interface OwnProcess {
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
    const unknown = { name, dataFolder: join(folder, name, 'data'), path: '', executable: '', runs: null };
    for (const entry of own) {
      const identity = { ...unknown, runs: otherProgram(entry, unknown) };
      const isOurs = isNodeProcess(entry, identity) && !table.worksElsewhere?.(entry.pid, join(folder, name));
      if (isOurs) return { entry, identity };
    }
    return [];
  });
}

/** The names of the folders in a cluster's folder; empty when it cannot be read. */
export function foldersIn(folder: string): string[] {
  try {
    const entries = readdirSync(folder, { withFileTypes: true });
    // A node's folder may be a link to another disk.
    return entries.filter((entry) => entry.isDirectory() || entry.isSymbolicLink()).map(({ name }) => name);
  } catch {
    return [];
  }
}
