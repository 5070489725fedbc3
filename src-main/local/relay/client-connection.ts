import type { Socket } from 'node:net';
import type { Dial } from './node-dialer';
import { ThrottledPipe } from './throttled-pipe';

/** Passes a client's bytes to a node and back, unread, until either closes. etcd itself refuses web pages here. */
export function forwardClient(client: Socket, dial: Dial): void {
  const node = dial((bytes) => answers.send(bytes));
  const requests = new ThrottledPipe(client, node);
  const answers = new ThrottledPipe(node, client);
  client.on('data', (bytes: Buffer) => requests.send(bytes));
  client.on('end', () => requests.end());
  node.on('end', () => answers.end());
  // Not when the node closes: its last answers may still be on their way.
  client.on('finish', () => client.destroy());
  client.on('close', () => node.destroy());
  node.on('error', () => client.destroy());
}
