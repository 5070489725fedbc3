import type { DescMethod } from '@bufbuild/protobuf';
import { afterEach, describe, expect, it } from 'vitest';
import { silentLog } from '../../../src-main/base/log';
import { getKey, put } from '../../../src-main/etcd/calls/kv';
import { Auth } from '../../../src-main/etcd/gen/auth_pb';
import { KV } from '../../../src-main/etcd/gen/kv_pb';
import { EtcdClient } from '../../../src-main/etcd/client/client';
import { openCredentials } from '../../../src-main/etcd/client/credentials';
import { Keyspace } from '../../../src-main/keys/keyspace';
import { etcdSource } from '../../../src-main/keys/source/etcd-source';
import { answering, encoded, type Lie, LyingServer } from '../../support/etcd/lying-server';
import { until } from '../../support/until';

describe('a server that lies about a user', () => {
  const ends: (() => unknown)[] = [];
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end();
  });

  async function connect(...lies: (readonly [DescMethod, Lie])[]) {
    const server = await LyingServer.start(lies);
    ends.push(() => server.stop());
    const credentials = openCredentials({ user: { name: 'ann', password: 'secret' }, tls: null });
    const client = new EtcdClient({ endpoints: [server.endpoint], credentials, log: silentLog });
    ends.push(() => client.dispose());
    return { server, client };
  }
  async function keysFail(client: EtcdClient) {
    const keyspace = new Keyspace(etcdSource(client, silentLog), silentLog);
    ends.push(() => keyspace.dispose());
    const phase = () => keyspace.status.value.phase;
    await until('the keys have failed', () => phase().kind === 'failed', { deadlineMs: 15_000 });
    return phase();
  }
  const token = (text: string) => answering(encoded(Auth.method.authenticate.output, { token: text }));
  const refusing =
    (message: string, code: number): Lie =>
    (reply) =>
      reply.end({ code, message });

  it('with a user of 1,001 roles is not asked for each of them', async () => {
    const roles = Array.from({ length: 1001 }, (_, at) => `role-${at}`);
    const { server, client } = await connect(
      [Auth.method.authenticate, token('a.1')],
      [Auth.method.userGet, answering(encoded(Auth.method.userGet.output, { roles }))],
      [KV.method.range, refusing('etcdserver: permission denied', 7)],
    );
    expect(await keysFail(client)).toMatchObject({
      failure: {
        code: 'TOO_MANY_GRANTS',
        data: { user: 'ann', of: 'roles', count: 1001, limit: 1000 },
      },
    });
    expect(server.calls.get('RoleGet')).toBe(undefined);
  });

  it('with a user whose roles have a million permissions is not asked for all of them', async () => {
    const roles = Array.from({ length: 1000 }, (_, at) => `role-${at}`);
    const perm = Array.from({ length: 1000 }, (_, at) => ({ key: Buffer.from(`/${at}/`) }));
    const { server, client } = await connect(
      [Auth.method.authenticate, token('a.1')],
      [Auth.method.userGet, answering(encoded(Auth.method.userGet.output, { roles }))],
      [Auth.method.roleGet, answering(encoded(Auth.method.roleGet.output, { perm }))],
      [KV.method.range, refusing('etcdserver: permission denied', 7)],
    );
    expect(await keysFail(client)).toMatchObject({
      failure: {
        code: 'TOO_MANY_GRANTS',
        data: { user: 'ann', of: 'permissions', count: 11_000, limit: 10_000 },
      },
    });
    expect(server.calls.get('RoleGet')).toBe(20);
  });

  it('with a user whose permissions are on long keys is not looked into', async () => {
    const perm = Array.from({ length: 1000 }, (_, at) => ({
      key: Buffer.from(`/${at}/`.padStart(8192, '-')),
    }));
    const { client } = await connect(
      [Auth.method.authenticate, token('a.1')],
      [Auth.method.userGet, answering(encoded(Auth.method.userGet.output, { roles: ['long'] }))],
      [Auth.method.roleGet, answering(encoded(Auth.method.roleGet.output, { perm }))],
      [KV.method.range, refusing('etcdserver: permission denied', 7)],
    );
    expect(await keysFail(client)).toMatchObject({
      failure: { code: 'TOO_MANY_GRANTS', data: { user: 'ann', of: 'size', count: 8000, limit: 4096 } },
    });
  });

  it.each([
    ['an unknown error', refusing('etcdserver: boom', 2), 'ETCD_ERROR'],
    [
      'a refusal',
      refusing('etcdserver: authentication failed, invalid user ID or password', 3),
      'AUTH_FAILED',
    ],
  ])('with %s for each sign-in is not asked again at each call', async (_what, lie, code) => {
    const { server, client } = await connect([Auth.method.authenticate, lie]);
    for (let call = 0; call < 50; call++)
      await expect(getKey(client, Uint8Array.of(1))).rejects.toMatchObject({ code });
    expect(server.calls.get('Authenticate')).toBeLessThan(20);
  });

  it('by refusing each token that it gave out does not make the password wrong', async () => {
    const { client } = await connect(
      [Auth.method.authenticate, token('a.1')],
      [KV.method.range, refusing('etcdserver: invalid auth token', 16)],
    );
    await expect(getKey(client, Uint8Array.of(1))).rejects.toMatchObject({ code: 'TOKEN_REFUSED' });
  });

  it('by answering no sign-in gets one at a time, and each caller keeps its own deadline', async () => {
    const { server, client } = await connect([Auth.method.authenticate, () => undefined]);
    const read = (deadlineMs: number) =>
      client.callAt(server.endpoint, KV.method.range, { key: Uint8Array.of(1) }, { deadlineMs });
    read(60_000).catch(() => undefined);
    await Promise.all(
      Array.from({ length: 50 }, () =>
        expect(read(500)).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' }),
      ),
    );
    // The callers share one. Their timeouts cause one more: see `signInHere`.
    await until('the timeouts are noticed', () => server.calls.get('Authenticate') !== 1);
    expect(server.calls.get('Authenticate')).toBe(2);
  });

  it('by hashing for longer than any caller waits still signs the user in', async () => {
    const { server, client } = await connect(
      [Auth.method.authenticate, (...call) => void setTimeout(() => token('a.1')(...call), 2000)],
      [KV.method.range, answering(encoded(KV.method.range.output, { header: { revision: 1n } }))],
    );
    const read = () =>
      client.callAt(server.endpoint, KV.method.range, { key: Uint8Array.of(1) }, { deadlineMs: 100 });
    await until('a read succeeds', () => read().catch(() => null));
    expect(server.calls.get('Authenticate')).toBeLessThanOrEqual(4);
  });

  it('by answering no sign-in leaves no doubt about a write, which was never sent', async () => {
    const { server, client } = await connect([Auth.method.authenticate, () => undefined]);
    await expect(put(client, { key: Uint8Array.of(1) }, { deadlineMs: 2000 })).rejects.toMatchObject({
      code: 'DEADLINE_EXCEEDED',
    });
    expect(server.calls.has('Put')).toBe(false);
  });

  it('with too many requests is asked less and less often', async () => {
    const { server, client } = await connect(
      [Auth.method.authenticate, token('a.1')],
      [KV.method.range, refusing('etcdserver: too many requests', 8)],
    );
    await expect(getKey(client, Uint8Array.of(1))).rejects.toMatchObject({ code: 'ETCD_ERROR' });
    expect(server.calls.get('Range')).toBeLessThan(20);
  });

  it.each([
    ['etcdserver', 'revision of auth store is old', 3],
    ['auth', 'revision in header is old', 2],
  ])(
    'with roles that change after each sign-in is asked again, and does not blame the password: %s: %s',
    async (from, message, code) => {
      const outdated = refusing(`${from}: ${message}`, code);
      let asked = 0;
      const { client } = await connect(
        [Auth.method.authenticate, token('a.1')],
        [KV.method.range, outdated],
        [
          KV.method.put,
          (...call) =>
            (++asked <= 3
              ? outdated
              : answering(encoded(KV.method.put.output, { header: { revision: 2n } })))(...call),
        ],
      );
      const key = Buffer.from('k');
      await put(client, { key }, { deadlineMs: 30_000 });
      expect(asked).toBe(4);
      await expect(client.callAt(client.endpoints[0] ?? '', KV.method.range, { key })).rejects.toMatchObject({
        value: { code: 'ETCD_ERROR', data: { message } },
      });
    },
  );
});
