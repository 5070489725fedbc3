import { existsSync } from 'node:fs';
import { mkdir, rmdir } from 'node:fs/promises';
import { withFileFailures } from '../../base/files/file-failure';
import { PRIVATE_FOLDER } from '../../base/files/modes';
import { erase, move } from '../data/folders';
import type { LocalNode } from '../node/node';

/** A timestamp for a folder's name. It skips names that are taken, because an undo would restore the older data in them. */
export function unusedStamp(nodes: readonly LocalNode[]): string {
  for (let at = Date.now(); ; at += 1000) {
    const stamp = new Date(at).toISOString().replace(/\D/g, '').slice(0, 14);
    if (!nodes.some((node) => existsSync(asideOf(node, stamp)))) return stamp;
  }
}

/** The folder that holds a node's data that was set aside at `since`. */
export function asideOf({ dataFolder }: LocalNode, since: string): string {
  return `${dataFolder}-${since}`;
}

/** Whether a folder of that name is one that `putAside` or `keepUndone` makes. */
export function isAside(name: string): boolean {
  return /^data-\d{14}(-undone)?$/.test(name);
}

/** Moves the data of a node aside. For a node without data that is an empty folder, so that `takeBack` knows of it. */
export async function putAside(node: LocalNode, since: string): Promise<void> {
  const { dataFolder } = node;
  await withFileFailures(dataFolder, 'create', () =>
    mkdir(dataFolder, { recursive: true, mode: PRIVATE_FOLDER }),
  );
  await move(dataFolder, asideOf(node, since));
}

/** Keeps the data that `takeBack` would delete. A node that outlived the app may have acknowledged writes to it. */
export async function keepUndone(node: LocalNode, since: string): Promise<void> {
  const aside = asideOf(node, since);
  if (existsSync(aside) && existsSync(node.dataFolder)) await move(node.dataFolder, `${aside}-undone`);
}

/** Replaces a node's data with the data that was set aside. Does nothing when there is none. */
export async function takeBack(node: LocalNode, since: string): Promise<void> {
  const aside = asideOf(node, since);
  if (!existsSync(aside)) return;
  await erase(node.dataFolder);
  await forgetEmpty(node, since);
  if (existsSync(aside)) await move(aside, node.dataFolder);
}

/** Removes the set-aside folder when it is empty. */
export async function forgetEmpty(node: LocalNode, since: string): Promise<void> {
  // The system refuses to remove a folder with something in it.
  await rmdir(asideOf(node, since)).catch(() => undefined);
}
