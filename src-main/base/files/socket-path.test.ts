import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { withShortPath } from './socket-path';

it.each([...new Set([process.platform, 'darwin'] as const)])(
  'a socket with a long path listens and is reached, in the way of %s',
  async (platform) => {
    const root = await mkdtemp(join(tmpdir(), 'quorate-socket-'));
    onTestFinished(() => rm(root, { recursive: true }));
    const folder = join(root, 'long'.repeat(50));
    await mkdir(folder);
    const path = join(folder, 'a.sock');
    const server = createServer((socket) => socket.end('here'));
    onTestFinished(() => void server.close());
    withShortPath(path, (short) => server.listen(short), platform);
    await once(server, 'listening');
    expect(await readdir(folder)).toEqual(['a.sock']);
    expect(await text(withShortPath(path, (short) => connect(short), platform))).toBe('here');
  },
);
