import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { sshSecret } from '@shared/contract/route-secrets';
import type { SshHost } from '@shared/contract/routes';
import { isFailure } from '../../../src-main/base/failure';
import { trustKey } from '../../../src-main/routes/ssh/known-hosts';
import { forTest } from '../../support/for-test';
import { freePorts } from '../../support/ports';
import { startEcho } from '../../support/routes/echo';
import { startPasswordSshd } from '../../support/routes/password-sshd';
import { startServer } from '../../support/routes/server-process';
import { makeKey, type SshdOptions, TestSshd } from '../../support/routes/sshd';
import { never, routeSetup } from '../../support/routes/test-route';
import { until } from '../../support/until';

async function withSshd(options?: SshdOptions) {
  const sshd = await forTest(TestSshd.start(options));
  const setup = await routeSetup();
  sshd.trustIn(setup.home.folder);
  return { ...setup, sshd };
}

const through = (server: SshHost, ...jumps: SshHost[]) => ({ kind: 'ssh' as const, server, jumps });
const secretOf = (host: SshHost, secret: string) => ({ [sshSecret(host)?.name ?? '']: secret });

async function trust(failure: unknown, dataFolder: string): Promise<void> {
  if (!isFailure(failure) || failure.value.code !== 'SSH_HOST_KEY_UNKNOWN') throw failure;
  await trustKey(failure.value.data, dataFolder);
}

test('an unknown host key is reported, works once it is trusted, and is refused after it has changed', async () => {
  const sshd = await forTest(TestSshd.start());
  const { open, home } = await routeSetup();
  const { failure, echo } = open(sshd.route);
  const unknown = await failure();
  const host = `[127.0.0.1]:${sshd.port}`;
  expect(unknown).toMatchObject({ data: { host, keyType: 'ssh-ed25519', fingerprint: sshd.fingerprint } });
  expect(sshd.log).not.toContain('publickey');
  await trust(unknown, home.folder);
  expect(await echo()).toBe('hello');

  await sshd.changeHostKey();
  const path = join(home.folder, 'known_hosts');
  await expect
    .poll(failure)
    .toMatchObject({ code: 'SSH_HOST_KEY_CHANGED', data: { fingerprint: sshd.fingerprint, path, line: 1 } });
  expect(sshd.log).not.toContain('publickey');
});

test('a route through a jump host reports both hops, and comes back at the same local end after either drops', async () => {
  const { sshd, open, home, echo: server } = await withSshd();
  const jump = await forTest(TestSshd.start());
  jump.trustIn(home.folder);
  const { route, echo, hops } = open(through(sshd.host, jump.host));
  expect(await hops()).toMatchObject([
    {
      kind: 'jump',
      name: `${jump.user}@127.0.0.1:${jump.port}`,
      fingerprint: jump.fingerprint,
      failure: null,
    },
    { kind: 'ssh', fingerprint: sshd.fingerprint, failure: null },
  ]);
  const large = 'x'.repeat(6_000_000);
  expect((await echo(large)) === large).toBe(true);

  const end = await route.localEnd(server.address);
  for (const dropped of [jump, sshd]) {
    const busy = connect(end).on('error', () => undefined);
    busy.write(large);
    await once(busy, 'data');
    dropped.dropConnections();
    await until('the open connection ends', () => busy.closed);
    await until('the route is back', () => echo());
  }
  expect(await route.localEnd(server.address)).toEqual(end);

  await sshd.stop();
  await expect
    .poll(hops)
    .toMatchObject([{ failure: null }, { failure: { code: 'ROUTE_TARGET_UNREACHABLE' } }]);
});

test('the local end is private, closes the far connection with the near one, and goes with the route', async () => {
  const { sshd, open, echo: server } = await withSshd();
  const { route, echo } = open(sshd.route);
  const end = await route.localEnd(server.address);
  const folder = 'path' in end ? dirname(end.path) : '';
  expect(statSync(folder).mode & 0o777).toBe(0o700);
  await echo();
  await until('the far connection closes', () => server.sockets[0]?.closed);
  await route.dispose();
  expect(existsSync(folder)).toBe(false);
  await expect(route.dial(server.address, never)).rejects.toMatchObject({ code: 'CANCELLED' });
});

test('a command gets its input, and a Unix socket is reached', async () => {
  const { sshd, open, home } = await withSshd();
  const { route, failure } = open(sshd.route);
  const result = await route.exec('cat; echo oh >&2; exit 3', { input: 'secret', signal: never });
  expect(result).toMatchObject({ code: 3, stdout: Buffer.from('secret') });
  expect(result.stderr).toContain('oh\n');
  expect(await failure((await forTest(startEcho(join(home.folder, 's')))).address)).toBeNull();
});

test('a failure says whether the host is away, forbids the address, or cannot reach it', async () => {
  const [port = 0] = await freePorts(1);
  const { sshd, open } = await withSshd({ config: [`PermitOpen 127.0.0.1:${port}`] });
  const { failure } = open(sshd.route);
  expect(await failure()).toMatchObject({ code: 'ROUTE_FORBIDDEN' });
  expect(await failure({ host: '127.0.0.1', port })).toMatchObject({
    code: 'ROUTE_TARGET_UNREACHABLE',
    data: { detail: 'Connection refused' },
  });
  expect(await open(through({ ...sshd.host, port })).failure()).toMatchObject({
    code: 'ROUTE_UNREACHABLE',
    data: { reason: { kind: 'refused' } },
  });
  const password = { ...sshd.host, signIn: 'password' as const };
  expect(await open(through(password), secretOf(password, 'x')).failure()).toMatchObject({
    code: 'SSH_OTHER_SIGN_IN',
    data: { methods: ['publickey'] },
  });
});

test('an encrypted key needs its passphrase, and a refused key is tried again as soon as it is replaced', async () => {
  const { sshd, open, home } = await withSshd();
  const host = { ...sshd.host, keyFile: join(home.folder, 'locked') };
  expect(await open(through(host)).failure()).toMatchObject({ code: 'SSH_KEY_UNUSABLE' });
  makeKey(host.keyFile, { passphrase: 'sesame' });
  expect(await open(through(host)).failure()).toMatchObject({ code: 'SSH_KEY_LOCKED' });
  expect(await open(through(host), secretOf(host, 'wrong')).failure()).toMatchObject({
    code: 'SSH_KEY_LOCKED',
  });
  const { failure } = open(through(host), secretOf(host, 'sesame'));
  expect(await failure()).toMatchObject({ code: 'SSH_KEY_REFUSED' });
  sshd.authorize(makeKey(host.keyFile, { passphrase: 'sesame', type: 'ecdsa' }));
  expect(await failure()).toBeNull();
});

test('the agent signs in, and of its many keys the chosen one comes first', async () => {
  const { sshd, open, home } = await withSshd({ config: ['MaxAuthTries 2'] });
  const agent = { SSH_AUTH_SOCK: join(home.folder, 'a') };
  await forTest(
    startServer('ssh-agent', ['-D', '-a', agent.SSH_AUTH_SOCK], () => existsSync(agent.SSH_AUTH_SOCK)),
  );
  const add = (...args: string[]) =>
    execFileSync('ssh-add', ['-q', ...args], { env: { ...process.env, ...agent } });
  const byAgent = through({ ...sshd.host, signIn: 'agent' });
  expect(await open(byAgent, {}, agent).failure()).toMatchObject({ code: 'SSH_NO_KEY' });
  add(sshd.keyFile);
  expect(await open(byAgent, {}, agent).echo()).toBe('hello');
  const twoSteps = await forTest(
    TestSshd.start({
      config: [
        'AuthenticationMethods publickey,password',
        'PasswordAuthentication yes',
        'PermitRootLogin yes',
      ],
    }),
  );
  twoSteps.trustIn(home.folder);
  add(twoSteps.keyFile);
  expect(await open(through({ ...twoSteps.host, signIn: 'agent' }), {}, agent).failure()).toMatchObject({
    code: 'SSH_OTHER_SIGN_IN',
    data: { methods: ['password'] },
  });

  const others = ['1', '2', '3'].map((name) => join(home.folder, name));
  for (const path of others) makeKey(path);
  add('-D');
  add(...others, sshd.keyFile);
  expect(await open(byAgent, {}, agent).failure()).toMatchObject({ code: 'SSH_KEY_REFUSED' });
  expect(await open(through({ ...sshd.host, keyFile: `${sshd.keyFile}.pub` }), {}, agent).echo()).toBe(
    'hello',
  );
});

test.each(['password', 'keyboard-interactive'] as const)(
  'a %s sign-in sends a refused password once, until the user tests again',
  async (method) => {
    const { host, received } = await forTest(startPasswordSshd('right', method));
    const { open, home } = await routeSetup();
    const wrong = open(through(host), secretOf(host, 'wrong'));
    await trust(await wrong.failure(), home.folder);
    expect(received).toEqual([]);
    for (let tries = 0; tries < 3; tries++)
      expect(await wrong.failure()).toMatchObject({ code: 'ROUTE_PASSWORD_REFUSED' });
    expect(received).toEqual(['wrong']);
    await wrong.hops();
    expect(received).toEqual(['wrong', 'wrong']);
    expect(await open(through(host)).failure()).toMatchObject({ code: 'ROUTE_PASSWORD_MISSING' });
    expect(await open(through(host), secretOf(host, 'right')).echo()).toBe('hello');
  },
);

test('an alias follows ~/.ssh/config through its ProxyJump, and the hashed known_hosts with another type of key', async () => {
  const [sshd, jump] = [await forTest(TestSshd.start()), await forTest(TestSshd.start())];
  const { open, home } = await routeSetup();
  const folder = join(home.folder, '.ssh');
  mkdirSync(folder);
  sshd.trustIn(folder, 'host-ecdsa');
  jump.trustIn(folder);
  execFileSync('ssh-keygen', ['-H', '-f', join(folder, 'known_hosts')], { stdio: 'ignore' });
  jump.authorize(makeKey(join(folder, 'id_ed25519')));
  const lines = [
    ...['Host db', `Port ${sshd.port}`, `IdentityFile ${sshd.keyFile}`, 'ProxyJump gate'],
    ...['Host gate', `Port ${jump.port}`, 'Host *', 'HostName 127.0.0.1'],
  ];
  writeFileSync(join(folder, 'config'), lines.join('\n'));
  const { echo, hops } = open(through({ host: 'db', port: null, user: '', signIn: 'auto', keyFile: null }));
  expect(await hops()).toMatchObject([{ failure: null }, { failure: null }]);
  expect(await echo()).toBe('hello');
});
