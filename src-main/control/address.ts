import { readdir } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Where a host listens for commands. The name of one file in the data folder says it all, because a full disk still takes
 * an empty file.
 *
 * On Linux and macOS, that file is the socket, and the folder's permissions keep other users out. On Windows, every user
 * can see a pipe, and can take its name after a crash. So the file's name also holds a secret for each side to show.
 */
export interface ControlAddress {
  readonly file: string;
  /** The socket or the pipe. */
  readonly path: string;
  /** What a client shows. Empty for a socket. */
  readonly key: string;
  /** What the host shows in return. Empty for a socket. */
  readonly countersign: string;
}

const FILE_NAME = /^control-([\da-f]{12})(?:\.sock|-([\da-f]{32})-([\da-f]{32})\.pipe)$/;

/** The address that a file of the data folder stands for; null for any other file. */
function addressOf(dataFolder: string, name: string): ControlAddress | null {
  const [, id, key = '', countersign = ''] = FILE_NAME.exec(name) ?? [];
  if (id === undefined) return null;
  const file = join(dataFolder, name);
  return { file, path: key === '' ? file : pipePath(id), key, countersign };
}

const pipePath = (id: string) => `\\\\.\\pipe\\quorate-${id}`;

const randomHex = (bytes: number) =>
  Buffer.from(crypto.getRandomValues(new Uint8Array(bytes))).toString('hex');

/** An address that no host has used before. */
export function newAddress(dataFolder: string, platform = process.platform): ControlAddress {
  const id = randomHex(6);
  if (platform !== 'win32') {
    const file = join(dataFolder, `control-${id}.sock`);
    return { file, path: file, key: '', countersign: '' };
  }
  const [key, countersign] = [randomHex(16), randomHex(16)];
  const file = join(dataFolder, `control-${id}-${key}-${countersign}.pipe`);
  return { file, path: pipePath(id), key, countersign };
}

/** The addresses in a data folder. A host that was killed leaves its own behind, until the next host starts. */
export async function addressesIn(dataFolder: string): Promise<ControlAddress[]> {
  const names = await readdir(dataFolder).catch(() => []);
  return names.flatMap((name) => addressOf(dataFolder, name) ?? []);
}
