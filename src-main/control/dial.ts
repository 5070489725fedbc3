import { connect } from 'node:net';
import { isOfAnotherUser } from '../base/files/owner';
import { withShortPath } from '../base/files/socket-path';
import { addressesIn, type ControlAddress } from './address';
import { type Greeting, type Hello, MessageSocket, type Role } from './protocol';

export interface HostConnection {
  readonly socket: MessageSocket;
  readonly greeting: Greeting;
}

/** Connects to the host of a data folder, and waits for its engine. Null when no host answers before `deadline` aborts. */
export async function dialHost(
  dataFolder: string,
  role: Role,
  deadline: AbortSignal,
): Promise<HostConnection | null> {
  for (const address of await addressesIn(dataFolder)) {
    if (await isOfAnotherUser(address.file)) continue;
    const connection = await dial(address, role, deadline);
    if (connection) return connection;
  }
  return null;
}

/** As `dialHost`, for one address. */
export async function dial(
  { path, key, countersign }: ControlAddress,
  role: Role,
  deadline: AbortSignal,
): Promise<HostConnection | null> {
  if (deadline.aborted) return null;
  const socket = new MessageSocket(withShortPath(path, (short) => connect(short)));
  socket.postMessage(JSON.stringify({ key, role, searchPath: process.env['PATH'] ?? '' } satisfies Hello));
  const greeting = (await closingAt(deadline, socket, socket.next())) as Greeting | null;
  if (greeting?.countersign === countersign) return { socket, greeting };
  socket.close();
  return null;
}

/**
 * Asks the background host to end, and leave its clusters running. It does so as soon as its commands have ended. Resolves
 * when it has stopped serving, when no background host serves, or at `deadline`. Its lock goes a moment later.
 */
export async function askToHandOver(dataFolder: string, deadline: AbortSignal): Promise<void> {
  const connection = await dialHost(dataFolder, 'successor', deadline);
  if (!connection) return;
  const { socket, greeting } = connection;
  if (greeting.host !== 'background') socket.close();
  await closingAt(deadline, socket, socket.closed);
}

/** Closes the socket if `deadline` aborts during `waiting`. */
function closingAt<T>(deadline: AbortSignal, socket: MessageSocket, waiting: Promise<T>): Promise<T> {
  const close = () => socket.close();
  deadline.addEventListener('abort', close);
  return waiting.finally(() => deadline.removeEventListener('abort', close));
}
