import { readdirSync, realpathSync } from 'node:fs';
import { basename, isAbsolute, join, relative } from 'node:path';
import { clusterArgument } from '../process/plan';
import { flagValue, hasArgument, isNodeProcess, otherProgram } from '../process/process-entry';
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
    for (const entry of own) {
      const dataFolder = asStarted(entry, join(folder, name, 'data'));
      const unknown = { name, dataFolder, path: '', executable: '', runs: null };
      const identity = { ...unknown, runs: otherProgram(entry, unknown) };
      const isOurs = isNodeProcess(entry, identity) && !table.worksElsewhere?.(entry.pid, join(folder, name));
      if (isOurs) return { entry, identity };
    }
    return [];
  });
}

/**
 * A node's data folder as the process names it. That path differs when all clusters have moved since, and a link leads to them.
 * A link to a single cluster does not count, because the host of another data folder may be running it.
 */
export function asStarted({ command }: ProcessEntry, dataFolder: string): string {
  const named = flagValue(command, 'data-dir');
  const real = (path: string) => {
    const clusters = join(path, '../../..');
    return join(realpathSync(clusters), relative(clusters, path));
  };
  try {
    return isAbsolute(named) && real(named) === real(dataFolder) ? named : dataFolder;
  } catch {
    return dataFolder;
  }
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
