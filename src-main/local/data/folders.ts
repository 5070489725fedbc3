import { cp, rename, rm } from 'node:fs/promises';
import { fileFailure } from '../../base/files/file-failure';

/** Of a folder that is a link, only the link is deleted. */
export async function erase(folder: string): Promise<void> {
  try {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  } catch (error) {
    throw fileFailure(error, folder, 'delete');
  }
}

/** Renames a folder. */
export async function move(from: string, to: string): Promise<void> {
  try {
    await rename(from, to);
  } catch (error) {
    throw fileFailure(error, from, 'write');
  }
}

/**
 * Copies a folder that nobody writes to. What is at `to` stays until the copy is whole. Links are followed: whoever wrote to a
 * copy of a link would change the original.
 */
export async function copy(from: string, to: string): Promise<void> {
  const unfinished = `${to}.new`;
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
