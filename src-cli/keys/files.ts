import { createReadStream, createWriteStream } from 'node:fs';
import { mkdtemp, realpath, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import type { KeyFile } from '@shared/contract/sources';
import type { Invocation } from '../frame/action';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';

/* The engine is another process, which reads and writes only regular files. A pipe goes through a temporary one. */

const words = texts.keys;

/** A path in a folder that only the user can open, and that is deleted when the command ends. */
async function temporaryPath({ parts }: Invocation): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-'));
  parts.add({ dispose: () => rm(folder, { recursive: true, force: true }) });
  return join(folder, 'keys');
}

async function kindOf(path: string): Promise<'file' | 'pipe' | 'missing'> {
  if (path === '-') return 'pipe';
  const found = await stat(path).catch(() => null);
  if (found?.isDirectory()) throw new CommandError('USAGE', words.isFolder(path), words.nameAFile);
  if (!found) return 'missing';
  return found.isFile() ? 'file' : 'pipe';
}

/** The file that the engine is to read. */
export async function inputFile(path: string, invocation: Invocation): Promise<KeyFile> {
  const kind = await kindOf(path);
  if (kind === 'missing') throw new CommandError('NO_FILE', words.noFile(path), words.nameAFile);
  if (kind === 'file') return { path: await realpath(path), name: basename(path) };
  if (path === '-' && process.stdin.isTTY)
    throw new CommandError('USAGE', words.nothingPiped, words.nameAFile);
  const file = { path: await temporaryPath(invocation), name: path === '-' ? words.stdin : path };
  const input = path === '-' ? process.stdin : createReadStream(path);
  await pipeline(input, createWriteStream(file.path), { signal: invocation.signal });
  return file;
}

/** The path that the engine is to write, and for a pipe what passes the file on once it is written. */
export async function outputFile(path: string, invocation: Invocation) {
  const kind = await kindOf(path);
  if (kind !== 'pipe') return { path: kind === 'file' ? await realpath(path) : resolve(path), deliver: null };
  const written = await temporaryPath(invocation);
  const { output, signal } = invocation;
  async function deliver(): Promise<void> {
    const input = createReadStream(written);
    output.endProgress();
    if (path !== '-') await pipeline(input, createWriteStream(path), { signal });
    else if (!process.stdout.isTTY) await pipeline(input, process.stdout, { signal, end: false });
    // Values must not drive a terminal.
    else for await (const line of createInterface({ input, signal })) output.line(line);
  }
  return { path: written, deliver };
}
