import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { findPorts } from '../process/ports';
import { ClientLinks } from './client-links';
import type { PortPlan, RuledLink } from './protocol';
import { Relay } from './relay';
import * as sameUser from './same-user';

const CUT = { cut: true, flap: null, delayMs: 0, jitterMs: 0, bytesPerSecond: null };
const request = (sender: number) => `POST /raft HTTP/1.1\r\nX-PeerURLs: http://127.0.0.1:${sender}\r\n\r\n`;

/** A relay in front of a server that sends back what it gets. */
async function relayed(kind: PortPlan['kind'], rulesFor: (port: number) => RuledLink[] = () => []) {
  const node = createServer((socket) => socket.pipe(socket).on('error', () => undefined));
  await once(node.listen(0, '127.0.0.1'), 'listening');
  const port = await findPorts(31_000, { count: 1, reserved: new Map() });
  const ports = [{ kind, port, listens: (node.address() as AddressInfo).port }];
  const relay = new Relay(new ClientLinks(() => Promise.resolve(null)));
  const plan = { nodes: [{ pid: null, logFile: 'etcd.log', ports }], rules: rulesFor(port) };
  await relay.apply({ ...plan, isShared: false });
  const check = vi.spyOn(sameUser, 'isFromUserOrRoot');
  onTestFinished(async () => {
    check.mockRestore();
    await relay.apply({ nodes: [], rules: [], isShared: false });
    node.close();
  });
  /** Resolves with the answer, which is empty when the connection is closed first. */
  const ask = (text: string) =>
    new Promise<string>((resolve) => {
      const socket = connect(port, '127.0.0.1').on('error', () => undefined);
      socket.on('data', (bytes) => resolve(bytes.toString())).on('close', () => resolve(''));
      socket.write(text);
    });
  return { ask, check, share: () => relay.apply({ ...plan, isShared: true }) };
}

it.each(['client', 'peer'] as const)(
  'a %s port lets another user in only once it is shared',
  async (kind) => {
    const { ask, check, share } = await relayed(kind);
    check.mockResolvedValue(false);
    expect(await ask(request(1))).toBe('');
    await share();
    expect(await ask(request(1))).toBe(request(1));
  },
);

it('a request on a cut link is refused without a check of its user, and any other arrives whole', async () => {
  const { ask, check } = await relayed('peer', (to) => [{ from: 1, to, rule: CUT }]);
  check.mockResolvedValue(true);
  expect(await ask(request(1))).toBe('');
  expect(check).not.toHaveBeenCalled();
  expect(await ask(request(2))).toBe(request(2));
  expect(check).toHaveBeenCalledOnce();
});
