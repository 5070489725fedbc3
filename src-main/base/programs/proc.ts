import { open, readdir } from 'node:fs/promises';
import { EventLoopYielder } from '../scheduling/slices';

// The lists in /proc can be very long on a busy machine, so they are read in slices.

/** The numbers in a folder of /proc that `matches` accepts: PIDs in /proc itself, descriptors in /proc/PID/fd. */
export async function numbersIn(folder: string, matches: (number: number) => boolean): Promise<number[]> {
  const found: number[] = [];
  const names = await readdir(folder);
  const yielder = new EventLoopYielder();
  for (const name of names) {
    if (/^\d+$/.test(name) && matches(Number(name))) found.push(Number(name));
    if (yielder.isDue) await yielder.yieldNow();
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
