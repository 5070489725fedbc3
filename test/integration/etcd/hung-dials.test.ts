import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { create } from '@bufbuild/protobuf';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Maintenance, StatusRequestSchema } from '../../../src-main/etcd/gen/maintenance_pb';
import { Wire } from '../../../src-main/etcd/links/wire';
import { direct, type Route } from '../../../src-main/etcd/route';
import { openSecurity } from '../../../src-main/etcd/tls/security';
import { until } from '../../support/until';

/** A machine that hangs: its system takes connections, and nobody answers them. */
let machine: Server;
const dials: Socket[] = [];
beforeEach(async () => {
  machine = createServer((socket) => {
    dials.push(socket.resume());
    socket.on('error', () => undefined);
  });
  machine.listen(0, '127.0.0.1');
  await once(machine, 'listening');
});
afterEach(() => {
  for (const socket of dials.splice(0)) socket.destroy();
  machine.close();
  vi.unstubAllEnvs();
});
const place = () => `127.0.0.1:${(machine.address() as AddressInfo).port}`;

it.each<[string, () => string, Route]>([
  ['an endpoint', () => `http://${place()}`, direct],
  ['an endpoint with TLS', () => `https://${place()}`, direct],
  ['a proxy', () => 'http://etcd.invalid:2379', { kind: 'direct', proxy: 'system' }],
])('a dial that %s never answers is given up, and the next call dials again', async (_, endpoint, route) => {
  for (const name of ['no_proxy', 'no_grpc_proxy', 'grpc_proxy', 'https_proxy']) vi.stubEnv(name, '');
  vi.stubEnv('http_proxy', `http://${place()}`);
  const wire = new Wire(endpoint(), {
    security: openSecurity(),
    route,
    readOnly: false,
    dialMs: 200,
    pingMs: 5000,
  });
  const call = () =>
    new Promise<string>((resolve) => {
      const fields = { token: null, needsLeader: false, deadlineMs: 1000, stretches: false };
      wire.unary(Maintenance.method.status, create(StatusRequestSchema), fields, (error) =>
        resolve(error?.details ?? ''),
      );
    });
  try {
    expect(await call()).toContain('ETIMEDOUT');
    await until('the first connection is closed', () => dials[0]?.closed);
    await call();
    expect(dials).toHaveLength(2);
  } finally {
    wire.dispose();
  }
});
