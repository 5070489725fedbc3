import { once } from 'node:events';
import { expect, it } from 'vitest';
import { dialPeerSocket, peerSocket } from './peer-socket';

it.each([1, 50])(
  'a dial into a missing folder of depth %i fails with an event, and does not throw',
  async (depth) => {
    const onread = { buffer: Buffer.alloc(1), callback: () => true };
    const socket = dialPeerSocket(peerSocket('/missing'.repeat(depth)), onread);
    await expect(once(socket, 'connect')).rejects.toThrow('missing');
  },
);
