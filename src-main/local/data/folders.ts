import { lstatSync, mkdirSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Failure } from '../../base/failure';
import { fileFailure } from '../../base/files/file-failure';
import { assertFolderIsOurs } from '../../base/files/own-folder';
import { PRIVATE_FOLDER } from '../../base/files/modes';
import { renamePath } from '../../base/files/rename';

/** Whether nothing is at that path. A path that cannot be checked does not count as gone. */
export function isGone(folder: string): boolean {
  try {
    return lstatSync(folder, { throwIfNoEntry: false }) === undefined;
  } catch {
    return false;
  }
}

/** Throws CLUSTER_FOLDER_GONE. A new folder in its place would look like the cluster, and make the real one look like a copy. */
export function refuseGoneCluster(folder: string): void {
  if (isGone(folder)) throw new Failure('CLUSTER_FOLDER_GONE', { path: folder });
}

/** Makes a node's folder unless it exists. Throws as `assertFolderIsOurs`, `refuseGoneCluster` and `fileFailure`. */
export function makeNodeFolder(folder: string): void {
  try {
    assertFolderIsOurs(folder);
    refuseGoneCluster(dirname(folder));
    mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
  } catch (error) {
    throw fileFailure(error, folder, 'create');
  }
}

/** Deletes a folder. For a symbolic link, deletes only the link. */
export async function erase(folder: string): Promise<void> {
  try {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  } catch (error) {
    throw fileFailure(error, folder, 'delete');
  }
}

/** Where a node keeps the copy of its data folder. */
export function copyOf(dataFolder: string): string {
  return `${dataFolder}-copy`;
}

/** The temporary path of a folder that is still being written. */
export function unfinishedOf(folder: string): string {
  return `${folder}.unfinished`;
}

/** Renames a folder. */
export async function move(from: string, to: string): Promise<void> {
  try {
    await renamePath(from, to);
  } catch (error) {
    throw fileFailure(error, from, 'write');
  }
}

/**
 * Copies a folder that nobody writes to. What is at `to` stays until the copy is whole. Links are followed: whoever wrote to a
 * copy of a link would change the original.
 */
export async function copy(from: string, to: string): Promise<void> {
  const unfinished = unfinishedOf(to);
  await erase(unfinished);
  try {
    await cp(from, unfinished, { recursive: true, dereference: true });
  } catch (error) {
    await erase(unfinished);
    throw fileFailure(error, to, 'write');
  }
  await erase(to);
  await move(unfinished, to);
}
