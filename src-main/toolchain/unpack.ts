import { once } from 'node:events';
import { constants, createReadStream, createWriteStream } from 'node:fs';
import { chmod, mkdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';
import { extract, type ReadEntry } from 'tar';
import type { Entry } from 'yauzl';
import { openPromise } from 'yauzl';
import type { ArchiveReason } from '@shared/contract/base/reasons';
import { errorText, Failure, systemErrorCode } from '../base/failure';
import { fileFailure } from '../base/files/file-failure';
import { truncated } from '../base/bytes/truncate';
import { renamePath } from '../base/files/rename';
import { headerOf, wrongArchitecture } from './probe';
import type { Release } from './release';
import { programName, type Target } from './target';
import { sameTarget } from './target';

/** The programs taken from an archive; before 3.5 there is no etcdutl. */
const PROGRAMS = ['etcd', 'etcdctl', 'etcdutl'];
/** etcd 3.7 is 25 MB unpacked. */
const MAX_PROGRAM_BYTES = 256 * 1024 * 1024;
/** A release, unpacked; 3.7's has 80 MB. */
const MAX_BYTES = 1024 * 1024 * 1024;
/** A compiled program shrinks to about a third; a file that shrinks to a hundredth is not a program. */
const MAX_RATIO = 100;
/** A release has its programs in one folder. A path of 1,000 folders took 5 s to unpack. */
const MAX_DEPTH = 8;
/** Characters in a program's path. The tar library normalizes it, which took 24 s for 200,000 accents. */
const MAX_PATH = 1024;
/** Far more than a release has. A zip with 60,000 empty files took more than 12 s to read, and a tar with a million 29 s. */
const MAX_ENTRIES = 2000;
/** Of all extended headers in a tar, or all names, extra fields and comments in a zip. A tar with 90 MB of them took 23 s to read. */
const MAX_HEADERS = 1024 * 1024;
/** Of a tar's bytes that are not the content of a file. The library skips empty and unknown headers without telling us. */
const MAX_OVERHEAD = 4 * MAX_HEADERS;
/** The folder is ours and empty, so only the names in an archive can cause these errors. */
const OF_NAMES: ReadonlySet<string | null> = new Set([
  'EEXIST',
  'EISDIR',
  'ENOTDIR',
  'ENOTEMPTY',
  'ENAMETOOLONG',
]);

/**
 * Extracts etcd, etcdctl and etcdutl from an archive into `folder`, which must exist and be empty, and checks from
 * their headers that they are for `target`. Runs nothing, and writes nothing outside `folder`; after a failure the
 * caller deletes what is in it. Throws ARCHIVE_UNUSABLE, WRONG_ARCHITECTURE, DISK_FULL, NOT_PERMITTED, CANCELLED.
 */
export async function unpack(
  archive: string,
  release: Release,
  target: Target,
  folder: string,
  signal?: AbortSignal,
): Promise<void> {
  const wanted = PROGRAMS.map((name) => programName(name, target));
  try {
    const taken = await (release.kind === 'zip' ? unzip : untar)(archive, wanted, folder, signal);
    const [etcd = ''] = wanted;
    if (!taken.includes(etcd)) throw unusable(release, { kind: 'no-etcd' });
    for (const name of taken) await accept(join(folder, name), name, target);
  } catch (error) {
    if (signal?.aborted) throw new Failure('CANCELLED', { action: 'download' });
    if (error instanceof Failure) throw error;
    const failure = OF_NAMES.has(systemErrorCode(error)) ? error : fileFailure(error, folder, 'write');
    throw failure instanceof Failure ? failure : unusable(release, reasonOf(error), error);
  }
}

/** Something in the archive that is not as it should be. */
class ArchiveError extends Error {
  override readonly name = 'ArchiveError';

  constructor(readonly reason: ArchiveReason) {
    super(JSON.stringify(reason));
  }
}

function reasonOf(error: unknown): ArchiveReason {
  return error instanceof ArchiveError ? error.reason : { kind: 'said', detail: truncated(errorText(error)) };
}

function unusable(release: Release, reason: ArchiveReason, cause?: unknown): Failure {
  return new Failure('ARCHIVE_UNUSABLE', { archive: release.archive, reason }, { cause });
}

async function accept(path: string, name: string, target: Target): Promise<void> {
  const found = await headerOf(path);
  if (found === null || found === 'script') throw new ArchiveError({ kind: 'no-program', name });
  if (!sameTarget(found, target)) throw wrongArchitecture(name, found, target);
  await chmod(path, 0o755);
}

interface ArchiveEntry {
  readonly path: string;
  readonly size: number;
  readonly kind: 'file' | 'folder' | 'other';
}

/** Checks an entry before any of it is written; returns whether to extract it. */
function judge(entry: ArchiveEntry, wanted: readonly string[], taken: readonly string[]): boolean {
  const parts = entry.path.split(/[/\\]/);
  // Node throws on a null byte in a path, and the tar library would then never end.
  if (entry.path.includes('\0')) throw new ArchiveError({ kind: 'no-file', name: truncated(entry.path) });
  if (parts.includes('..') || parts[0] === '' || /^[a-z]:/i.test(entry.path))
    throw new ArchiveError({ kind: 'leads-out', name: truncated(entry.path) });
  const name = basename(entry.path);
  if (!wanted.includes(name) || entry.kind === 'folder') return false;
  if (entry.kind !== 'file') throw new ArchiveError({ kind: 'no-file', name });
  if (taken.includes(name)) throw new ArchiveError({ kind: 'twice', name });
  if (entry.size > MAX_PROGRAM_BYTES || entry.path.length > MAX_PATH)
    throw new ArchiveError({ kind: 'too-large', name });
  return true;
}

/** Extracts into a subfolder first, by the archive's own names, then moves each program to its place. */
async function untar(
  archive: string,
  wanted: readonly string[],
  folder: string,
  signal?: AbortSignal,
): Promise<string[]> {
  const raw = join(folder, '.raw');
  await mkdir(raw);
  const taken = new Map<string, string>();
  const refusals: unknown[] = [];
  let latest = '';
  let entries = 0;
  let overhead = 0;
  const parser = extract({
    cwd: raw,
    strict: true,
    preserveOwner: false,
    noMtime: true,
    maxDepth: MAX_DEPTH,
    // It would unpack a second layer by itself, past our limits.
    maxDecompressionRatio: 0,
    zstd: false,
    filter: (path, entry) => {
      latest = path;
      entries++;
      if ('remain' in entry) overhead -= entry.remain;
      if (refusals.length > 0) return false;
      try {
        const kind = 'type' in entry ? tarKind(entry) : 'other';
        const take = judge({ path, size: entry.size, kind }, wanted, [...taken.keys()]);
        if (take) taken.set(basename(path), path);
        return take;
      } catch (error) {
        // tar's streams would swallow an error thrown by a filter.
        refusals.push(error);
        return false;
      }
    },
  });
  const ended = once(parser, 'close', { signal });
  ended.catch(() => undefined);
  // After an error it may never have room again.
  parser.on('error', (error) => refusals.push(error));
  // It would collect what follows the end of the archive, and copy all of that for each piece.
  let write = (part: Buffer) => {
    overhead += part.length;
    return parser.write(part);
  };
  parser.on('eof', () => (write = () => true));
  const begun: ReadEntry[] = [];
  parser.on('entry', (entry: ReadEntry) => begun.push(entry));
  let headers = 0;
  parser.on('meta', (text: string) => {
    latest = 'PaxHeader';
    headers += text.length;
  });
  // The library would unpack a whole piece of the file at once, which can be thousands of times as large.
  const file = createReadStream(archive, { signal });
  const gunzip = createGunzip();
  file.on('error', (error) => gunzip.destroy(error));
  let bytes = 0;
  try {
    for await (const chunk of file.pipe(gunzip)) {
      signal?.throwIfAborted();
      const part = chunk as Buffer;
      bytes += part.length;
      if (bytes > MAX_BYTES || bytes > MAX_RATIO * file.bytesRead || headers > MAX_HEADERS)
        throw new ArchiveError(
          latest === '' ? { kind: 'no-etcd' } : { kind: 'too-large', name: truncated(basename(latest)) },
        );
      if (entries > MAX_ENTRIES || overhead > MAX_OVERHEAD) throw new ArchiveError({ kind: 'too-many' });
      const hasRoom = write(part);
      if (refusals.length > 0) throw refusals[0];
      if (!hasRoom) await once(parser, 'drain', { signal });
    }
    parser.end();
    await ended;
  } finally {
    file.destroy();
    gunzip.destroy();
    // The file of an entry that was broken off would stay open.
    for (const entry of begun) if (entry.blockRemain > 0) entry.end();
  }
  if (refusals.length > 0) throw refusals[0];
  for (const [name, path] of taken) await renamePath(join(raw, path), join(folder, name));
  await rm(raw, { recursive: true });
  return [...taken.keys()];
}

/** A file with a link path counts as a link: the library would reserve every folder of that path, or wait for its own. */
function tarKind({ type, linkpath }: ReadEntry): ArchiveEntry['kind'] {
  if (type === 'Directory') return 'folder';
  return (type === 'File' || type === 'OldFile') && !linkpath ? 'file' : 'other';
}

async function unzip(
  archive: string,
  wanted: readonly string[],
  folder: string,
  signal?: AbortSignal,
): Promise<string[]> {
  const zip = await openPromise(archive, { autoClose: false });
  const taken: string[] = [];
  let headers = 0;
  try {
    if (zip.entryCount > MAX_ENTRIES) throw new ArchiveError({ kind: 'too-many' });
    for await (const entry of zip.eachEntry()) {
      headers += entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength;
      if (headers > MAX_HEADERS)
        throw new ArchiveError({ kind: 'too-large', name: truncated(basename(entry.fileName)) });
      if (!judge(zipEntry(entry), wanted, taken)) continue;
      const name = basename(entry.fileName);
      if (entry.uncompressedSize > MAX_RATIO * entry.compressedSize)
        throw new ArchiveError({ kind: 'too-large', name });
      // yauzl limits the stream to the size that the entry announces.
      await pipeline(
        await zip.openReadStreamPromise(entry),
        createWriteStream(join(folder, name), { flags: 'wx' }),
        { signal },
      );
      taken.push(name);
    }
  } finally {
    zip.close();
  }
  return taken;
}

function zipEntry(entry: Entry): ArchiveEntry {
  // The upper half holds a Unix mode, if there is one.
  const mode = (entry.externalFileAttributes >>> 16) & constants.S_IFMT;
  const isFolder = entry.fileName.endsWith('/');
  const kind = isFolder ? 'folder' : mode === 0 || mode === constants.S_IFREG ? 'file' : 'other';
  return { path: entry.fileName, size: entry.uncompressedSize, kind };
}
