import { randomUUID } from 'node:crypto';
import { mkdir, readdir, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import * as v from 'valibot';
import { isDiskFull } from './file-failure';
import { readRegular } from './regular-file';
import { renamePath } from './rename';
import type { Disposable } from '../lifecycle';
import { pause } from '../live';
import { processStart } from '../programs/process-start';
import { PRIVATE_FILE, PRIVATE_FOLDER } from './modes';

const claimSchema = v.object({
  pid: v.number(),
  /** See `processStart`; null when the system could not tell. */
  start: v.nullable(v.string()),
  /** The host that holds the claim, for the message to the user. */
  host: v.string(),
  /** The folder that is claimed; missing in claims of older versions. */
  folder: v.optional(v.object({ path: v.string(), inode: v.string() })),
  /** Where the host serves its window; missing until it does, and for a host with a window of its own. */
  address: v.optional(v.string()),
});
type Claim = v.InferOutput<typeof claimSchema>;

type Place = NonNullable<Claim['folder']>;

export interface TakenBy {
  readonly pid: number;
  readonly host: string;
  readonly address: string | null;
}

export interface FolderLock extends Disposable {
  /** The path of this process's lock file. */
  readonly claim: string;
  /** Claims the folder again when the claim was removed. Returns false when another process has the lock by now. */
  renew(): Promise<boolean>;
  /** Writes this host's address into the claim, for other processes that find the folder locked, if the disk has room. */
  tellAddress(address: string): Promise<void>;
}

/** What precedes a claim in a file's name. */
const IN_NAME = '@';
const UNFINISHED = '.tmp';
/** A claim that is not in place after this time was left by a process that was killed. Milliseconds. */
const UNFINISHED_MS = 60_000;

/** How long a claim waits for a later rival to give way. A rival needs far less than this to see it. */
const RIVAL_LIMIT_MS = 1000;

/**
 * Locks `folder`, or says who holds the lock. Each process first writes a claim, a file of its own, and then looks
 * for other claims. When two start at once, at least one sees the other, because each looks after it wrote its own
 * claim. The later claim by name (names begin with the time) gives way at once; the earlier waits for that. A
 * claim of a dead process (no process has that pid, or one that started at another time) is removed, and so is one
 * that was copied here with its folder. Names are never reused, so removing one cannot hit another process. Not meant for a folder that several machines share.
 */
export async function lockFolder(folder: string, host: string): Promise<FolderLock | { takenBy: TakenBy }> {
  await mkdir(folder, { recursive: true, mode: PRIVATE_FOLDER });
  const place = await placeOf(folder);
  let claim: Claim = { pid: process.pid, start: await processStart(process.pid), host, folder: place };
  const own = await firstClaim(folder, claim);
  const write = () => writeClaim(join(folder, own), claim);
  const release = () => rm(join(folder, own), { force: true });
  const deadline = performance.now() + RIVAL_LIMIT_MS;
  for (;;) {
    const rivals = await livingRivals(folder, own);
    const [first] = rivals;
    if (first === undefined) {
      await removeUnfinished(folder);
      return {
        claim: join(folder, own),
        dispose: release,
        tellAddress: (address) => {
          claim = { ...claim, address };
          return write().catch(() => undefined);
        },
        renew: async () => {
          await mkdir(folder, { recursive: true, mode: PRIVATE_FOLDER });
          await write();
          if ((await livingRivals(folder, own)).length === 0) return true;
          await release();
          return false;
        },
      };
    }
    if (first.name < own || performance.now() > deadline) {
      await release();
      const { pid, host: by, address = null } = first.claim;
      return { takenBy: { pid, host: by, address } };
    }
    await pause(20);
  }
}

/**
 * Writes a claim and returns its name. A full disk still takes an empty file, so the claim is then part of the name: the app must
 * start, because that is where the user deletes clusters.
 */
async function firstClaim(folder: string, claim: Claim): Promise<string> {
  const name = `${Date.now()}-${randomUUID()}.json`;
  try {
    await writeClaim(join(folder, name), claim);
    return name;
  } catch (error) {
    if (!isDiskFull(error)) throw error;
    const { pid, start, host } = claim;
    const full = `${name}${IN_NAME}${Buffer.from(JSON.stringify({ pid, start, host })).toString('base64url')}`;
    await writeClaim(join(folder, full), claim);
    return full;
  }
}

async function writeClaim(file: string, claim: Claim): Promise<void> {
  if (claimInName(file) !== undefined) return writeFile(file, '', { mode: PRIVATE_FILE });
  // Renamed into place, so that no reader sees half a file.
  const unfinished = `${file}${UNFINISHED}`;
  try {
    await writeFile(unfinished, JSON.stringify(claim), { mode: PRIVATE_FILE });
    await renamePath(unfinished, file);
  } finally {
    await rm(unfinished, { force: true });
  }
}

function claimInName(file: string): string | undefined {
  const [, encoded] = basename(file).split(IN_NAME);
  return encoded && Buffer.from(encoded, 'base64url').toString();
}

/** Lists claims of other living processes, ordered by name, and removes those of dead ones. */
async function livingRivals(folder: string, own: string): Promise<{ name: string; claim: Claim }[]> {
  const rivals: { name: string; claim: Claim }[] = [];
  const place = await placeOf(folder);
  for (const name of await claimsIn(folder)) {
    if (name === own || !(name.endsWith('.json') || name.includes(IN_NAME))) continue;
    const claim = await readClaim(join(folder, name));
    if (claim === 'gone') continue;
    if (claim !== 'unreadable' && !isCopied(claim, place) && (await isAlive(claim)))
      rivals.push({ name, claim });
    else await rm(join(folder, name), { force: true });
  }
  return rivals;
}

/** Removes claims that were never finished. A younger one may be that of a process that is starting now. */
async function removeUnfinished(folder: string): Promise<void> {
  for (const name of await claimsIn(folder)) {
    const age = Date.now() - Number.parseInt(name, 10);
    if (name.endsWith(UNFINISHED) && !(Math.abs(age) < UNFINISHED_MS))
      await rm(join(folder, name), { force: true });
  }
}

/** The names of all claims, oldest first. Ignores other files, which may be the user's own. */
async function claimsIn(folder: string): Promise<string[]> {
  return (await readdir(folder)).filter((name) => /^\d+-[\da-f-]{36}\.json/.test(name)).sort();
}

async function readClaim(file: string): Promise<Claim | 'gone' | 'unreadable'> {
  let text: string;
  try {
    text = await readRegular(file);
  } catch {
    return 'gone';
  }
  try {
    return v.parse(claimSchema, JSON.parse(claimInName(file) ?? text));
  } catch {
    // Claims are renamed into place whole, so a broken one was left by a crash of the machine.
    return 'unreadable';
  }
}

async function placeOf(folder: string): Promise<Place> {
  const { dev, ino } = await stat(folder, { bigint: true });
  return { path: await realpath(folder), inode: `${dev}:${ino}` };
}

/**
 * A copy differs in both path and inode. A renamed folder keeps its inode, and where inodes are unstable the path
 * stays.
 */
function isCopied({ folder }: Claim, now: Place): boolean {
  return folder !== undefined && folder.path !== now.path && folder.inode !== now.inode;
}

async function isAlive(claim: Claim): Promise<boolean> {
  const start = await processStart(claim.pid);
  return start !== null && (claim.start === null || claim.start === start);
}
