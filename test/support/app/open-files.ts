import { readdir, readlink } from 'node:fs/promises';

/** What the descriptors of a process lead to. Linux only. */
export async function filesOpenIn(pid: number): Promise<string[]> {
  const folder = `/proc/${pid}/fd`;
  return Promise.all((await readdir(folder)).map((name) => readlink(`${folder}/${name}`).catch(() => '')));
}
