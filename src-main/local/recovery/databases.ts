import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { NodeDatabase, SavedEntry } from '@shared/contract/local';
import { appliedIndexIn, databaseOf, revisionIn, sizeOf } from '../data/stored-versions';
import { copyOf } from '../data/folders';
import { commitIn } from '../data/wal';
import { clusterIdIn, logOf } from '../data/identity';
import { hasVote } from '../node/member-of';
import type { LocalNode } from '../node/node';
import { isAside } from './aside';

/** How many kept folders of each node are listed. */
const MAX_KEPT = 10;

/**
 * The databases that no node has open: those of stopped nodes, then the user's copies, then the kept ones, newest first. Among folders of one name, the one
 * with the most entries comes first. Reads a few pages of each, and leaves out what it cannot find.
 */
export async function databasesOf(nodes: readonly LocalNode[]): Promise<NodeDatabase[]> {
  const all = (await Promise.all(nodes.map(ofNode))).flat();
  return all.sort(
    (a, b) =>
      Number(a.folder !== 'data') - Number(b.folder !== 'data') ||
      b.folder.localeCompare(a.folder) ||
      Number(b.index) - Number(a.index),
  );
}

/**
 * How far each node has come, by its data. Reads a few pages of each database and the newest file of each log. A database that is
 * being written may be left out.
 */
export async function savedEntriesOf(nodes: readonly LocalNode[]): Promise<SavedEntry[]> {
  return (await Promise.all(nodes.map(savedBy))).flat();
}

async function savedBy(node: LocalNode): Promise<SavedEntry[]> {
  const { name, dataFolder } = node;
  // A recovery uses the log only if the node can start alone.
  const commit = (hasVote(node) ? await commitIn(logOf(dataFolder)) : null) ?? 0n;
  const file = databaseOf(dataFolder);
  // etcd 3.4 saves no index before its first write.
  const applied = appliedIndexIn(file) ?? (sizeOf(file) === null ? null : 0n);
  if (applied === null) return [];
  return [
    {
      node: name,
      index: String(commit > applied ? commit : applied),
      applied: String(applied),
      revision: revisionIn(file)?.toString() ?? null,
      clusterId: clusterIdIn(dataFolder),
    },
  ];
}

async function ofNode(node: LocalNode): Promise<NodeDatabase[]> {
  const names = await readdir(node.folder).catch(() => []);
  const kept = [basename(copyOf(node.dataFolder)), ...names.filter(isAside).sort().slice(-MAX_KEPT)];
  const found: NodeDatabase[] = [];
  for (const folder of node.lives ? kept : [basename(node.dataFolder), ...kept]) {
    const file = databaseOf(join(node.folder, folder));
    const stats = await stat(file).catch(() => null);
    if (!stats?.isFile()) continue;
    const index = appliedIndexIn(file)?.toString() ?? null;
    found.push({
      node: node.name,
      folder,
      file,
      index,
      size: sizeOf(file),
      writtenAt: stats.mtime.toISOString(),
    });
  }
  return found;
}
