import type { Socket } from 'node:net';
import { join } from 'node:path';
import { runProgram } from '../base/programs/run';

type Ports = Pick<Socket, 'localPort' | 'remotePort'>;

/** The process at the other end of an accepted loopback connection, in the output of Windows' `netstat -ano`. */
export function peerProcess(table: string, { localPort = 0, remotePort = 0 }: Ports): number | null {
  const row = new RegExp(
    `^\\s*TCP\\s+127.0.0.1:${remotePort}\\s+127.0.0.1:${localPort}\\s.*\\s(\\d+)\\s*$`,
    'm',
  );
  // A closed connection is listed under process 0.
  return Number(row.exec(table)?.[1]) || null;
}

/**
 * Whether a process of this user has opened the connection. Windows lets only its owner and administrators open a
 * process for signals.
 */
export async function isFromThisUser(socket: Ports, signal: AbortSignal): Promise<boolean> {
  const system = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32');
  // The whole table can be longer than the output that is kept.
  const line = `netstat -ano -p tcp | findstr :${socket.remotePort ?? 0}`;
  try {
    const options = { environment: process.env, folder: system, timeoutMs: 10_000, signal };
    const pid = peerProcess(await runProgram(join(system, 'cmd.exe'), ['/d', '/c', line], options), socket);
    return pid !== null && process.kill(pid, 0);
  } catch {
    return false;
  }
}
