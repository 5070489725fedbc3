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
  const inodes = (await Promise.all(tables)).flat();
  if (inodes.length === 0) return null;
  const [holder = null] = (await socketHolders(inodes, await numbersIn('/proc', () => true))).values();
  return holder;
}

/** Inodes of the sockets that listen on that port, from `/proc/net/tcp` or `tcp6`: state 0A is LISTEN; see proc(5). */
export function listeners(table: string, port: number): string[] {
  const rows = table.matchAll(/^\s*\d+: [0-9A-F]+:([0-9A-F]{4}) \S+ 0A (?:\S+\s+){5}(\d+)/gm);
  return [...rows].flatMap(([, hex = '', inode = '0']) =>
    parseInt(hex, 16) === port && inode !== '0' ? [inode] : [],
  );
}

/** For the inode of each socket, the first of these processes that has it open. Another user's process shows none. */
export async function socketHolders(
  inodes: readonly string[],
  pids: readonly number[],
): Promise<ReadonlyMap<string, number>> {
  const wanted = new Map(inodes.map((inode) => [`socket:[${inode}]`, inode]));
  const holders = new Map<string, number>();
  for (const pid of pids) {
    if (wanted.size === 0) break;
    const folder = `/proc/${pid}/fd`;
    const take = (descriptor: number) => {
      const target = wanted.size > 0 ? targetOf(`${folder}/${descriptor}`) : '';
      const inode = wanted.get(target);
      if (inode !== undefined) holders.set(inode, pid);
      return wanted.delete(target);
    };
    await numbersIn(folder, take).catch(() => []);
  }
  return holders;
}

/** Empty for a descriptor that was closed meanwhile. */
function targetOf(descriptor: string): string {
  try {
    return readlinkSync(descriptor);
  } catch {
    return '';
  }
}
