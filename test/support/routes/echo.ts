import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import type { Address } from '@shared/contract/connections';
import { freePorts } from '../ports';

/** A server that sends back what it gets: on a loopback port, or at `path`. */
export async function startEcho(path?: string) {
  const address: Address = path ? { path } : { host: '127.0.0.1', port: (await freePorts(1))[0] ?? 0 };
  /** All connections that it has accepted. */
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket.on('error', () => undefined).pipe(socket)));
  await once(server.listen(address), 'listening');
  const dispose = async () => {
    for (const socket of sockets) socket.destroy();
    await once(server.close(), 'close');
  };
  return { address, sockets, dispose };
}

/** Sends `text` to an echo, and returns as much as it sent. Fails if the connection ends before. */
export async function echoed(address: Address, text = 'hello'): Promise<string> {
  const socket = connect(address).setEncoding('utf8');
  socket.write(text);
  let answer = '';
  for await (const chunk of socket) {
    answer += String(chunk);
    if (answer.length >= text.length) return answer;
  }
  throw new Error('The connection ended');
}

/** Whether a loopback port accepts a connection. */
export function answers(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}
