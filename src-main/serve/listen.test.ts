import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { listenAtNewOrigin } from './listen';

function answering(text: string) {
  const server = createServer((_, response) => response.setHeader('connection', 'close').end(text));
  onTestFinished(() => void server.close());
  return server;
}

const answerAt = async (host: string, port: number) => (await fetch(`http://${host}:${port}/`)).text();

it('each start has another name under .localhost, and holds its port on both loopback addresses until it ends', async () => {
  const server = answering('ours');
  const { name, port } = await listenAtNewOrigin(server);
  expect(name).toMatch(/^quorate-[\da-f]{16}\.localhost$/);
  expect((await listenAtNewOrigin(answering('next'))).name).not.toBe(name);
  expect([await answerAt('127.0.0.1', port), await answerAt('[::1]', port)]).toEqual(['ours', 'ours']);
  await new Promise((closed) => server.close(closed));
  await expect(answerAt('[::1]', port)).rejects.toThrow();
});

it('a port that another server has on ::1 is given up for a free one', async () => {
  const server = answering('ours');
  let taken = 0;
  server.once('listening', () => {
    taken = (server.address() as AddressInfo).port;
    answering('theirs').listen(taken, '::1');
  });
  const { port } = await listenAtNewOrigin(server);
  expect([await answerAt('[::1]', taken), await answerAt('[::1]', port)]).toEqual(['theirs', 'ours']);
});

it.runIf(process.platform === 'linux')(
  'without IPv6 a random loopback address takes the place of the name',
  async () => {
    // No machine has this address: RFC 3849.
    const { address, port, name } = await listenAtNewOrigin(answering('ours'), '2001:db8::1');
    expect(name).toBeUndefined();
    expect(address).toMatch(/^127\.[1-9]/);
    expect(await answerAt(address, port)).toBe('ours');
  },
);
