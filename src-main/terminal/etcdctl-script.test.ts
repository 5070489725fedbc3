import { spawnSync } from 'node:child_process';
import { appendFileSync, chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { etcdctlScript } from './etcdctl-script';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-test-it's etcdctl-"));
  const etcdctl = join(folder, 'etcdctl');
  writeFileSync(etcdctl, '#!/bin/sh\nenv | grep "^ETCDCTL_" | sort | tr "\\n" " "\nprintf "<%s>" "$@"\n');
  writeFileSync(join(folder, 'script'), etcdctlScript(etcdctl, null));
  writeFileSync(join(folder, 'live'), etcdctlScript(etcdctl, { file: file(), atStart: 'a' }));
  writeFileSync(join(folder, 'slow'), etcdctlScript(etcdctl, null, { timeoutMs: 15_000 }));
  const signsInAt = ['https://a:1', 'https://[::1]:2'];
  writeFileSync(join(folder, 'secret'), etcdctlScript(etcdctl, null, { signsInAt }));
  for (const name of ['etcdctl', 'script', 'live', 'slow', 'secret']) chmodSync(join(folder, name), 0o700);
});
afterEach(() => rmSync(folder, { recursive: true }));

const file = () => join(folder, 'endpoints');

const env = {
  PATH: '/usr/bin:/bin',
  ETCDCTL_ENDPOINTS: 'a',
  ETCDCTL_USER: 'root',
  ETCDCTL_PASSWORD: 'pw',
  ETCDCTL_WRITE_OUT: 'json',
};

function run(...args: readonly string[]): string {
  return spawnSync(join(folder, 'script'), args, { env, encoding: 'utf8' }).stdout;
}

describe('the etcdctl of a terminal', () => {
  const all = 'ETCDCTL_ENDPOINTS=a ETCDCTL_PASSWORD=pw ETCDCTL_USER=root ETCDCTL_WRITE_OUT=json ';

  it.each([
    [['get', 'it\u2019s "a" $b\n', ''], `${all}<get><it\u2019s "a" $b\n><>`],
    [['--endpoints=b', 'get'], `${all.replace('ETCDCTL_ENDPOINTS=a ', '')}<--endpoints=b><get>`],
    [['get', '--endpoints', 'b'], `${all.replace('ETCDCTL_ENDPOINTS=a ', '')}<get><--endpoints><b>`],
    // The password of another user is not that of the connection.
    [['--user=me:x'], 'ETCDCTL_ENDPOINTS=a ETCDCTL_WRITE_OUT=json <--user=me:x>'],
    [['--password=x'], `${all.replace('ETCDCTL_PASSWORD=pw ', '')}<--password=x>`],
    [['-wtable'], `${all.replace('ETCDCTL_WRITE_OUT=json ', '')}<-wtable>`],
    [['put', 'k', '--', '--user'], `${all}<put><k><--><--user>`],
    [['put', '--users', '-', '--endpoints-x=1'], `${all}<put><--users><-><--endpoints-x=1>`],
  ])('with %j passes on every word, and the variables that no flag replaces', (args, out) => {
    expect(run(...args)).toBe(out);
  });

  it.each([
    ['ill,b,c', 'b'],
    ['ill,locked,c', 'locked'],
    ['ill,ill', 'ill,ill'],
  ])('saves a snapshot of the first healthy member among %s', (endpoints, asked) => {
    appendFileSync(
      join(folder, 'etcdctl'),
      'case $ETCDCTL_ENDPOINTS in ill) exit 1 ;; locked) echo user name is empty >&2; exit 1 ;; esac\n',
    );
    const given = { PATH: env.PATH, ETCDCTL_ENDPOINTS: endpoints };
    const { stdout } = spawnSync(join(folder, 'script'), ['--user=me', 'snapshot', 'save', 'a,b'], {
      env: given,
      encoding: 'utf8',
    });
    expect(stdout).toBe(`ETCDCTL_ENDPOINTS=${asked} <--user=me><snapshot><save><a,b>`);
  });

  /** Runs a script whose etcdctl runs it again, as `lock` can. Returns what the inner etcdctl gets. */
  function nested(name: string, outer: string, inner: string, own = {}): string {
    const etcdctl = join(folder, 'etcdctl');
    const locks = `\n[ "$1" != lock ] || exec "$SCRIPT" ${inner}\n`;
    writeFileSync(etcdctl, readFileSync(etcdctl, 'utf8').replace('\n', locks));
    const given = { ...env, ...own, SCRIPT: join(folder, name) };
    return spawnSync(given.SCRIPT, ['lock', outer], { env: given, encoding: 'utf8' }).stdout;
  }

  it.each(['--endpoints=b', '--user=me:x'])('inside a lock with %s still has the connection', (flag) => {
    const ETCDCTL_PASSWORD = '" $(exit) `x` \\';
    expect(nested('script', flag, 'get', { ETCDCTL_PASSWORD })).toBe(
      `${all.replace('pw', () => ETCDCTL_PASSWORD)}<get>`,
    );
  });

  it('does not look for a healthy member without the TLS that a flag asks for', () => {
    appendFileSync(join(folder, 'etcdctl'), 'echo "$*" >>"$CALLS"\n');
    const args = ['--insecure-transport=false', 'snapshot', 'save', 'f'];
    const given = { ...env, ETCDCTL_ENDPOINTS: 'a:1,[::1]:2', CALLS: join(folder, 'calls') };
    spawnSync(join(folder, 'secret'), args, { env: given });
    expect(readFileSync(given.CALLS, 'utf8')).toBe(`${args.join(' ')}\n`);
  });

  it('inside a lock sends the password to no other endpoint', () => {
    expect(nested('secret', '--user=me:x', '--endpoints=b')).toBe('ETCDCTL_WRITE_OUT=json <--endpoints=b>');
  });

  it.each([
    ['me:x', false],
    ['system:admin', true],
  ])('with ETCDCTL_USER=%s has the password of system:admin: %s', (user, has) => {
    const script = etcdctlScript(join(folder, 'etcdctl'), null, { env: { ETCDCTL_USER: 'system:admin' } });
    const { stdout } = spawnSync('sh', ['-c', script], {
      env: { ...env, ETCDCTL_USER: user },
      encoding: 'utf8',
    });
    expect(stdout).toContain(`ETCDCTL_USER=${user}`);
    expect(stdout.includes('ETCDCTL_PASSWORD')).toBe(has);
  });

  const [dial, command] = ['ETCDCTL_DIAL_TIMEOUT=15000ms ', '<--command-timeout=15000ms>'];
  it.each([
    [['get'], {}, `${dial}${command}<get>`],
    [['--dial-timeout=1s'], {}, `${command}<--dial-timeout=1s>`],
    [['--command-timeout', '1s'], {}, `${dial}${command}<--command-timeout><1s>`],
    [['get'], { ETCDCTL_DIAL_TIMEOUT: '1s' }, `ETCDCTL_DIAL_TIMEOUT=1s ${command}<get>`],
    [['get'], { ETCDCTL_COMMAND_TIMEOUT: '1s' }, `ETCDCTL_COMMAND_TIMEOUT=1s ${dial}<get>`],
    [['snapshot', 'save', 'a'], {}, `${dial}<snapshot><save><a>`],
  ])('with %j and %j waits longer on a slow link, unless the user says how long', (args, own, out) => {
    const given = { PATH: env.PATH, ...own };
    expect(spawnSync(join(folder, 'slow'), args, { env: given, encoding: 'utf8' }).stdout).toBe(out);
  });

  it.each([
    [true, ['get'], {}],
    [true, ['--endpoints=https://[::1]:2/,a:1', 'get'], {}],
    [true, ['--endpoints', 'a:1', 'put', '--', '--endpoints=b'], {}],
    [false, ['get'], { ETCDCTL_ENDPOINTS: 'b', ETCDCTL_USER: 'another' }],
    [false, ['--endpoints=http://a:1', 'get'], {}],
    [false, ['--endpoints=a:1', '--insecure-transport', 'get'], {}],
    [false, ['--endpoints=a:1', 'get'], { ETCDCTL_INSECURE_TRANSPORT: 'true' }],
    [true, ['--endpoints=a:1', '--insecure-transport=false', 'get'], {}],
    [false, ['get', '--endpoints', 'b:1'], {}],
    [false, ['--endpoints=a:1', '--insecure-transport', '--key', '--insecure-transport=false'], {}],
    [false, ['--discovery-srv-name', '--user', '--endpoints=b:1'], {}],
    [false, ['--endpoints=b:1', '--endpoints=a:1'], {}],
    [false, ['--endpoints=*'], {}],
    [false, ['-d', 'example.com'], {}],
    [false, ['watch', '-idexample.com'], {}],
    [false, ['member', 'add', 'n', '--peer-urls', '--endpoints=a:1'], {}],
    [false, ['member', 'add', 'n', '--peer-urls', '--key', '--endpoints=b:1'], {}],
    [false, ['--key', 'k', 'make', '--prefix', '--endpoints=a:1', 'b:1'], {}],
    [false, ['--prefix', '--endpoints=a:1', 'check', 'perf'], {}],
    [true, ['get', 'check', '--prefix', '--keys-only', '-wfields', '--endpoints=a:1'], {}],
    [true, ['watch', '-i', '--rev', '-1', '-w', 'fields', '--endpoints=a:1'], {}],
    [false, ['get'], { ETCDCTL_ENDPOINTS: 'a:1,b:1' }],
    [false, ['get'], { ETCDCTL_ENDPOINTS: '' }],
    [false, ['get', '--debug'], {}],
    [false, ['--debug=true', 'get'], {}],
    [false, ['get'], { ETCDCTL_DEBUG: '1' }],
    [true, ['get', '--debug=false'], { ETCDCTL_DEBUG: 'true' }],
    [true, ['put', '--', '--debug'], {}],
  ])('passes the password on (%s) with %j and %j', (passes, args, own) => {
    const given = { ...env, ETCDCTL_ENDPOINTS: 'https://a:1', ETCDCTL_INSECURE_TRANSPORT: 'false', ...own };
    const { stdout, stderr } = spawnSync(join(folder, 'secret'), args, { env: given, encoding: 'utf8' });
    expect(stdout.includes('ETCDCTL_PASSWORD=pw')).toBe(passes);
    expect(stderr).toMatch(passes ? /^$/ : /^Quorate left out the password/);
  });

  it.each([
    [true, `echo '"PeerURL" : "http://b:2"\n"ClientURL" : "https://a:1"\n"ClientURL" : "https://[::1]:2/"'`],
    [false, `echo '"ClientURL" : "https://a:1"\n"ClientURL" : "https://localhost:1"'`],
    [false, `echo '"ClientURL" : "https://a:1" "ClientURL" : "http://b:1"'`],
    [false, `echo '"ClientURL" : "HTTP://b:1"'`],
    [false, `echo '"ClientURL" : "unix://b:1"'`],
    [false, 'exit 1'],
  ])('passes the password on (%s) with --cluster when the member list is: %s', (passes, list) => {
    appendFileSync(join(folder, 'etcdctl'), `[ "$1" != member ] || ${list}\n`);
    const given = { ...env, ETCDCTL_ENDPOINTS: 'https://a:1' };
    const { stdout } = spawnSync(join(folder, 'secret'), ['defrag', '--cluster'], {
      env: given,
      encoding: 'utf8',
    });
    const byVariable = spawnSync(join(folder, 'secret'), ['defrag'], {
      env: { ...given, ETCDCTL_CLUSTER: 'true' },
    });
    expect(byVariable.stdout.includes('ETCDCTL_PASSWORD=pw')).toBe(passes);
    expect(stdout).toContain('<defrag><--cluster>');
    expect(stdout.includes('ETCDCTL_PASSWORD=pw')).toBe(passes);
  });

  it.each([
    [true, 'http://a:1'],
    [false, 'http://localhost:2379'],
  ])('without TLS passes the password on (%s) with --cluster when a member advertises %s', (passes, url) => {
    const etcdctl = join(folder, 'etcdctl');
    appendFileSync(etcdctl, `[ "$1" != member ] || echo '"ClientURL" : "${url}"'\n`);
    const script = etcdctlScript(etcdctl, null, { signsInAt: ['http://a:1'] });
    const { stdout } = spawnSync('sh', ['-c', script, 'sh', 'endpoint', 'status', '--cluster'], {
      env: { ...env, ETCDCTL_ENDPOINTS: 'http://a:1' },
      encoding: 'utf8',
    });
    expect(stdout.includes('ETCDCTL_PASSWORD=pw')).toBe(passes);
  });

  it('asks the endpoints in its file, unless others are set or the file is gone', () => {
    const asks = (endpoints: string | undefined, ...args: readonly string[]) => {
      const given = { PATH: env.PATH, ...(endpoints !== undefined && { ETCDCTL_ENDPOINTS: endpoints }) };
      const { stdout, stderr } = spawnSync(join(folder, 'live'), args, { env: given, encoding: 'utf8' });
      return stdout + stderr;
    };
    expect(asks('a', 'get')).toBe('ETCDCTL_ENDPOINTS=a <get>');
    writeFileSync(file(), 'http://b:1,http://c:2\n');
    expect(asks('a', 'get')).toBe('ETCDCTL_ENDPOINTS=http://b:1,http://c:2 <get>');
    expect(asks('mine', 'get')).toBe('ETCDCTL_ENDPOINTS=mine <get>');
    expect(asks('', 'get')).toBe('ETCDCTL_ENDPOINTS= <get>');
    expect(asks(undefined, 'get')).toBe('<get>');
    expect(asks('a', 'get', '--endpoints=d')).toBe('<get><--endpoints=d>');
  });
});
