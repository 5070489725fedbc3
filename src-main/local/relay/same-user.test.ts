import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isFromUserOrRoot, otherEndIn } from './same-user';

const ends = { localAddress: '127.0.0.1', localPort: 2379, remoteAddress: '127.0.0.1', remotePort: 40_000 };
const row = (from: string, to: string, user: number, inode = 153_690) =>
  `  12: ${from} ${to} 01 00000000:00000000 00:00000000 00000000 ${String(user).padStart(5)}        0 ${inode} 1 00000000b5534031 20 4 30 10 -1\n`;
const [CLIENT, RELAY] = ['0100007F:9C40', '0100007F:094B'];
const MAPPED = '0000000000000000FFFF0000';

describe('the user at the other end of a connection', () => {
  it.each([
    [
      'is that of the client’s row, not the relay’s',
      row(RELAY, CLIENT, 1000) + row(CLIENT, RELAY, 1001),
      1001,
    ],
    ['is found for an IPv6 socket', row(MAPPED + CLIENT, MAPPED + RELAY, 100_000), 100_000],
    ['is not one with the same port at another address', row('0200007F:9C40', RELAY, 0), null],
    ['is not one who has that port to another server', row(CLIENT, '0100007F:0016', 0), null],
    ['is not root just because the socket was closed', row(CLIENT, RELAY, 0, 0), null],
    ['is not that of an earlier connection', row(CLIENT, RELAY, 0, 0) + row(CLIENT, RELAY, 1001), 1001],
  ])('%s', (_, table, user) => {
    expect(otherEndIn(table, ends)).toEqual(user === null ? null : { user, inode: '153690' });
  });

  it('is this user for each of many connections that arrive together', async () => {
    const checks: Promise<boolean>[] = [];
    const sockets: Socket[] = [];
    const server = createServer((socket) => {
      sockets.push(socket);
      checks.push(isFromUserOrRoot(socket));
    });
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
      server.close();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    for (let count = 0; count < 50; count++)
      sockets.push(connect((server.address() as AddressInfo).port, '127.0.0.1'));
    await expect.poll(() => checks.length).toBe(50);
    expect(await Promise.all(checks)).toEqual(Array(50).fill(true));
  });
});
