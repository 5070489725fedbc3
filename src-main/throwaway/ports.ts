import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { Failure } from '../base/failure';

/** Far from the ports of lasting clusters, and below Linux's ephemeral range. */
const FIRST_PORT = 12_000;
/** Nine nodes take 18 ports. The rest is room to pass over those of other programs. */
const BLOCK = 50;
const BLOCKS = 160;

/**
 * Claims a block of ports for as long as this process lives, by listening on its first one, and returns the second. A port that
 * only looks free could be one that another throwaway cluster is about to take, or that its killed node needs again. Throws NO_FREE_PORTS.
 */
export async function claimPorts(): Promise<number> {
  // A program that outlived an earlier cluster must not find the next one at the same address.
  const start = randomInt(BLOCKS);
  for (let tried = 0; tried < BLOCKS; tried++) {
    const port = FIRST_PORT + ((start + tried) % BLOCKS) * BLOCK;
    if (await holds(port)) return port + 1;
  }
  throw new Failure('NO_FREE_PORTS', { first: FIRST_PORT, count: BLOCK });
}

function holds(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    createServer((socket) => socket.destroy())
      .once('error', () => resolve(false))
      .listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(true));
  });
}
