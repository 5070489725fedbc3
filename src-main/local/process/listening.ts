import { join } from 'node:path';
import { type ClusterSecurity, hasTls } from '@shared/contract/local-security';
import type { NodeRecord } from '../record/record';
import { clientUrl, hasPeerTls, type Listening } from './plan';
import { findPortsNear } from './ports';
import { type Command, flagValue } from './process-entry';

const SOCKET = /^unixs?:\/\//;
/** etcd 3.4 wants a socket's name to look like a host with a port, and makes the socket in the folder where it works. */
export const AT_SOCKETS: Listening = { client: 'unix://client:1', peer: 'unix://peer:1' };
/** The relay passes TLS on unread. */
const AT_TLS_SOCKET: Listening = { ...AT_SOCKETS, client: 'unixs://client:1' };

/** On Windows, nodes listen this far from their peer ports, so that the two do not get in each other's way. */
const FAR = 10_000;

/**
 * Where a node is to listen: at sockets in its folder, which only the user can open. Node cannot connect to those on
 * Windows, so there it holds its client port itself, and listens for the others at a free port with TLS. Throws NO_FREE_PORTS.
 */
export async function chooseListening(
  node: NodeRecord,
  security: ClusterSecurity,
  platform = process.platform,
): Promise<Listening> {
  if (platform !== 'win32') return hasTls(security) ? AT_TLS_SOCKET : AT_SOCKETS;
  const near = node.peerPort < 2 * FAR ? node.peerPort + FAR : node.peerPort - FAR;
  const port = await findPortsNear(near, { count: 1, reserved: new Map() });
  return { client: clientUrl(node, security), peer: `https://127.0.0.1:${port}` };
}

/** Where a running node listens. */
export function listeningOf(command: Command): Listening {
  return { client: flagValue(command, 'listen-client-urls'), peer: flagValue(command, 'listen-peer-urls') };
}

/** Whether a node listens as `chooseListening` would have it. Nodes that an earlier release started do not. */
export function isProtected(listening: Listening): boolean {
  const isAtSocket = [AT_SOCKETS.client, AT_TLS_SOCKET.client].includes(listening.client);
  return isAtSocket || (process.platform === 'win32' && hasPeerTls(listening));
}

/** The path of the socket that a node listens at, if it works in `folder`; null when the URL has a port. */
export function socketIn(folder: string, url: string): string | null {
  return SOCKET.test(url) ? join(folder, url.replace(SOCKET, '')) : null;
}
