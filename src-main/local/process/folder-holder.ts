import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { rowsOf } from '../../base/programs/proc';
import { databaseOf } from '../data/stored-versions';
import type { ProcessTable } from './process-table';
import { hasArgument } from './process-entry';

/**
 * The pid of a process other than `but` that has an etcd data folder open. Checks the lock that etcd's backend
 * holds on its file (Linux lists all locks), and command lines that name the folder. Null when none is visible.
 * etcd itself would wait silently for the lock and report it only after 10 s.
 */
export async function folderHolder(
  dataFolder: string,
  table: ProcessTable,
  but: number | null = null,
): Promise<number | null> {
  const database = databaseOf(dataFolder);
  if (!existsSync(database)) return null;
  const holder = await lockHolder(database);
  return holder === null || holder === but ? namedHolder(dataFolder, table, but) : holder;
}

/** The same for the database of a data folder; null also for any other file, which no etcd writes to. */
export async function writerOf(file: string, table: ProcessTable): Promise<number | null> {
  const dataFolder = resolve(file, '../../..');
  return databaseOf(dataFolder) === resolve(file) ? folderHolder(dataFolder, table) : null;
}

async function namedHolder(
  dataFolder: string,
  table: ProcessTable,
  but: number | null,
): Promise<number | null> {
  const entries = await table.list();
  const holder = entries.find(
    ({ pid, state, command }) =>
      pid !== but && state !== 'ended' && hasArgument(command, `--data-dir=${dataFolder}`),
  );
  return holder?.pid ?? null;
}

async function lockHolder(file: string): Promise<number | null> {
  try {
    const { dev, ino } = statSync(file);
    const [lock] = await rowsOf('/proc/locks', (row) =>
      parseLocks(row).filter(({ inode, device }) => inode === ino && device === deviceName(dev)),
    );
    return lock?.pid ?? null;
  } catch {
    return null;
  }
}

/** Locks as `/proc/locks` lists them; see proc(5). Entries that only wait (`->`) hold no lock. */
export function parseLocks(text: string): { pid: number; device: string; inode: number }[] {
  const held = /^\d+: (?!->)\S+\s+\S+\s+\S+\s+(-?\d+) ([0-9a-f]+:[0-9a-f]+):(\d+) /gm;
  return [...text.matchAll(held)].flatMap(([, pid, device = '', inode]) =>
    Number(pid) > 0 ? { pid: Number(pid), device, inode: Number(inode) } : [],
  );
}

/** A device number in the format of `/proc/locks`: major and minor, in hex, as glibc's `makedev` packs them. */
export function deviceName(dev: number): string {
  const major = (dev >>> 8) & 0xfff;
  const minor = (dev & 0xff) | ((dev >>> 12) & 0xfff00);
  return `${hex(major)}:${hex(minor)}`;
}

function hex(value: number): string {
  return value.toString(16).padStart(2, '0');
}
