import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { SshHost } from '@shared/contract/routes';
import { SshConfig } from './config';

/** `files` are below `~/.ssh`, with `;` between their lines and HOME for the home folder. */
async function configOf(files: Readonly<Record<string, string>>) {
  const home = mkdtempSync(join(tmpdir(), 'home-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, '.ssh', name)), { recursive: true });
    writeFileSync(join(home, '.ssh', name), text.replaceAll(';', '\n').replaceAll('HOME', home));
  }
  const config = await SshConfig.read({ HOME: home, SSH_AUTH_SOCK: '/agent' });
  const chain = (host: string, more: Partial<SshHost> = {}) =>
    config.chain([{ host, port: null, user: '', signIn: 'auto', keyFile: null, ...more }]);
  return { home, config, chain };
}

test('without a file there are no hosts, and a name stands for itself', async () => {
  const { config, chain } = await configOf({});
  expect(config.hosts()).toEqual([]);
  expect(chain('Db', { user: 'ann' })).toMatchObject([{ name: 'ann@Db:22', knownAs: 'db', agent: '/agent' }]);
});

test('the hosts of included files are listed, and patterns and damaged lines are left out', async () => {
  const { config } = await configOf({
    config: 'Include conf.d/* config;User ann;Host a b *.x !c;Port 2222;HostName "open;Host "bad;Port 1',
    'conf.d/one': 'Host inner;HostName %h.example;ProxyJump a,b',
  });
  expect(config.hosts()).toEqual([
    {
      alias: 'inner',
      hostName: 'inner.example',
      port: 22,
      user: 'ann',
      jumps: ['a', 'b'],
      needsSystemSsh: false,
    },
    { alias: 'a', hostName: 'a', port: 2222, user: 'ann', jumps: [], needsSystemSsh: false },
    { alias: 'b', hostName: 'b', port: 2222, user: 'ann', jumps: [], needsSystemSsh: false },
  ]);
});

test('the settings win over the file, and paths are expanded', async () => {
  const { chain, home } = await configOf({
    config: 'Host db;User ann;Port 2222;IdentityFile ~/%r-%h;IdentityAgent "~/my agent";HostKeyAlias One',
  });
  expect(chain('db', { user: 'bob', port: 23 })).toMatchObject([
    { name: 'bob@db:23', knownAs: 'one', keyFiles: [join(home, 'bob-db')], agent: join(home, 'my agent') },
  ]);
});

test('jump hosts are followed as ssh follows them, but not in a circle', async () => {
  const { chain } = await configOf({
    config:
      'User u;Host db;ProxyJump a,ssh://b:2;Host a;ProxyJump [::1]:3;Host b;ProxyJump x;Host o;ProxyJump o',
  });
  expect(chain('db').map(({ name }) => name)).toEqual(['u@[::1]:3', 'u@a:22', 'u@b:2', 'u@db:22']);
  expect(() => chain('o')).toThrow(/SSH_CONFIG_UNSUPPORTED/);
});

test('no command of the file is run, and a host that needs one is refused', async () => {
  const { config, chain, home } = await configOf({
    config:
      'Match exec "touch HOME/ran";Port 1;Host own;ProxyCommand none;Host db own;ProxyCommand touch HOME/ran',
  });
  expect(config.hosts()).toMatchObject([{ needsSystemSsh: false }, { port: 22, needsSystemSsh: true }]);
  expect(() => chain('db')).toThrow(/SSH_CONFIG_UNSUPPORTED.*ProxyCommand/);
  expect(existsSync(join(home, 'ran'))).toBe(false);
});
