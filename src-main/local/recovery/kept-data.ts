import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { KeptFolder } from '@shared/contract/local';
import { Failure } from '../../base/failure';
import { erase } from '../data/folders';
import type { LocalNode } from '../node/node';
import type { ClusterRecord } from '../record/record';
import { isAside } from './aside';

/** The folders that restores and recoveries have kept, the newest first. Leaves out what it cannot read. */
export async function keptFoldersOf(nodes: readonly LocalNode[]): Promise<KeptFolder[]> {
  const found: KeptFolder[] = [];
  for (const node of nodes) {
    const names = await readdir(node.folder).catch(() => []);
    for (const folder of names.filter(isAside)) {
      const path = join(node.folder, folder);
      found.push({ node: node.name, folder, path, size: await sizeAt(path), keptAt: timeIn(folder) });
    }
  }
  return found.sort((a, b) => b.folder.localeCompare(a.folder));
}

/** Deletes such a folder. The caller keeps restores away meanwhile. Throws KEPT_DATA_NEEDED, NOT_FOUND, and as `erase`. */
export async function eraseKept(
  record: Pick<ClusterRecord, 'name' | 'aside'>,
  node: Pick<LocalNode, 'folder'>,
  folder: string,
): Promise<void> {
  if (record.aside !== undefined) throw new Failure('KEPT_DATA_NEEDED', { name: record.name });
  if (!isAside(folder)) throw new Failure('NOT_FOUND', { what: 'copy', name: folder });
  await erase(join(node.folder, folder));
}

/** The time in a folder's name, as ISO 8601. */
function timeIn(folder: string): string {
  return folder.replace(/^data-(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d).*$/, '$1-$2-$3T$4:$5:$6.000Z');
}

/** Bytes. Links are not followed, because a deletion leaves what they lead to. */
async function sizeAt(path: string): Promise<number> {
  const stats = await lstat(path).catch(() => null);
  if (!stats?.isDirectory()) return stats?.size ?? 0;
  const names = await readdir(path).catch(() => []);
  const sizes = await Promise.all(names.map((name) => sizeAt(join(path, name))));
  return sizes.reduce((sum, size) => sum + size, 0);
}
