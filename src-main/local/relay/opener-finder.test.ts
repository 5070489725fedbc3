import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { basename } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { OpenerFinder, pidsByLsof } from './opener-finder';

/** The accepted connections of another program, of Quorate's helper, and of this process. */
async function connections() {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const sockets: Socket[] = [];
  const pids: (number | undefined)[] = [];
  for (const argument of ['secret', '/out/helper.js']) {
    const child = spawn(process.execPath, ['-e', `net.connect(${port}, '127.0.0.1')`, argument]);
    onTestFinished(() => void child.kill());
    sockets.push(...((await once(server, 'connection')) as [Socket]));
    pids.push(child.pid);
  }
  const own = connect(port, '127.0.0.1');
  sockets.push(...((await once(server, 'connection')) as [Socket]));
  onTestFinished(() => [own, ...sockets].forEach((socket) => socket.destroy()));
  return { sockets, pids: [...pids, process.pid] };
}

it.skipIf(process.platform === 'win32')(
  'the process of a connection is found, and Quorate’s own are told apart',
  async () => {
    const { sockets, pids } = await connections();
    const finder = new OpenerFinder('/out/helper.js');
    finder.enginePid = process.pid;
    expect(await Promise.all(sockets.map(finder.find))).toEqual([
      { pid: pids[0], name: basename(process.execPath) },
      'quorate',
      'quorate',
    ]);
  },
);

it.skipIf(spawnSync('lsof', ['-v']).error)('lsof finds the same processes', async () => {
  const { sockets, pids } = await connections();
  expect(await pidsByLsof(sockets)).toEqual(pids);
});
