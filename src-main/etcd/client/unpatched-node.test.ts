import dns from 'node:dns';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import tls from 'node:tls';
import { expect, it } from 'vitest';

it('loading the etcd client changes no function of Node', async () => {
  const owners = [dns, dns.promises, http, http2, net, tls, net.Socket.prototype, tls.TLSSocket.prototype];
  const functions = () =>
    owners.flatMap((owner) =>
      Object.entries(Object.getOwnPropertyDescriptors(owner)).filter(
        ([, { value }]) => typeof value === 'function',
      ),
    );
  const before = functions();
  await import('./client');
  expect(functions()).toEqual(before);
});
