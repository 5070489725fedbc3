import { readlinkSync } from 'node:fs';
import { numbersIn, rowsOf } from '../../base/programs/proc';

/**
 * The pid of the process that listens on a TCP port of this machine. Null when there is none, or when it is not
 * visible: on systems other than Linux, and for processes of other users. Reads the descriptors of all processes,
 * so use it only to explain a failure.
 */
export async function portHolder(port: number): Promise<number | null> {
  const tables = ['/proc/net/tcp', '/proc/net/tcp6'].map((file) =>
    rowsOf(file, (row) => listeners(row, port)),
  );
  const sockets = new Set((await Promise.all(tables)).flat().map((inode) => `socket:[${inode}]`));
  if (sockets.size === 0) return null;
  for (const pid of await numbersIn('/proc', () => true)) if (await hasOpen(pid, sockets)) return pid;
  return null;
}

/** Inodes of the sockets that listen on that port, from `/proc/net/tcp` or `tcp6`: state 0A is LISTEN; see proc(5). */
export function listeners(table: string, port: number): string[] {
  const rows = table.matchAll(/^\s*\d+: [0-9A-F]+:([0-9A-F]{4}) \S+ 0A (?:\S+\s+){5}(\d+)/gm);
  return [...rows].flatMap(([, hex = '', inode = '0']) =>
    parseInt(hex, 16) === port && inode !== '0' ? [inode] : [],
  );
}

/** Whether a descriptor of a process points to one of `targets`; false for another user's process, or one that has ended. */
async function hasOpen(pid: number, targets: ReadonlySet<string>): Promise<boolean> {
  const folder = `/proc/${pid}/fd`;
  const found = await numbersIn(folder, (each) => targets.has(targetOf(`${folder}/${each}`))).catch(() => []);
  return found.length > 0;
}

/** Empty for a descriptor that was closed meanwhile. */
function targetOf(descriptor: string): string {
  try {
    return readlinkSync(descriptor);
  } catch {
    return '';
  }
}
