import { open, readdir } from 'node:fs/promises';
import { Breather } from '../pace/slices';

// Other users decide how many processes, sockets and locks Linux lists in /proc, so no list is read in one step.

/** The numbers in a folder of /proc that `matches` accepts: PIDs in /proc itself, descriptors in /proc/PID/fd. */
export async function numbersIn(folder: string, matches: (number: number) => boolean): Promise<number[]> {
  const found: number[] = [];
  const names = await readdir(folder);
  const breather = new Breather();
  for (const name of names) {
    if (/^\d+$/.test(name) && matches(Number(name))) found.push(Number(name));
    if (breather.isDue) await breather.breathe();
  }
  return found;
}

/** What `parse` finds in each line of a table in /proc; nothing when the table cannot be read. */
export async function rowsOf<T>(table: string, parse: (line: string) => readonly T[]): Promise<T[]> {
  const rows: T[] = [];
  try {
    for await (const line of (await open(table)).readLines()) rows.push(...parse(line));
    return rows;
  } catch {
    return [];
  }
}
