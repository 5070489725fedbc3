import { closeSync, constants, openSync } from 'node:fs';
import { connect, type OnReadOpts, Socket } from 'node:net';
import { basename, dirname, join } from 'node:path';

/** etcd wants the name to look like a host with a port, and makes the socket in the folder where it works. */
const NAME = 'peer:1';
/** macOS takes no longer path, Linux four bytes more. */
const MAX_PATH_LENGTH = 103;

export const PEER_SOCKET_URL = `unix://${NAME}`;

/** The socket where a node can listen for the others, by its folder. */
export function peerSocket(folder: string): string {
  return join(folder, NAME);
}

/** Whether a node can have that socket. Windows has none for it, and only Linux can reach one with a long path. */
export function takesPeerSocket(folder: string, platform: NodeJS.Platform = process.platform): boolean {
  return platform === 'linux' || (platform !== 'win32' && fits(peerSocket(folder)));
}

/** Connects to a node's socket, through a descriptor of its folder if the path is too long. Fails with an `error` event. */
export function dialPeerSocket(path: string, onread: OnReadOpts): Socket {
  if (fits(path)) return connect({ path, onread });
  try {
    const folder = openSync(dirname(path), constants.O_DIRECTORY);
    // Node resolves the path before `connect` returns.
    const socket = connect({ path: `/proc/self/fd/${folder}/${basename(path)}`, onread });
    closeSync(folder);
    return socket;
  } catch (cause) {
    return new Socket().destroy(new Error(path, { cause }));
  }
}

function fits(path: string): boolean {
  return Buffer.byteLength(path) <= MAX_PATH_LENGTH;
}
