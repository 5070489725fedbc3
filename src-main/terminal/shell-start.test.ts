import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ShellKind } from '../base/programs/shell';
import { shellStart } from './shell-start';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "quorate-test-shell's start-"));
  mkdirSync(join(home, 'start'));
});
afterEach(() => rmSync(home, { recursive: true }));

const setting = {
  bin: "/it's/bin",
  env: { ETCDCTL_ENDPOINTS: 'http://127.0.0.1:2379', ETCDCTL_CERT: '/it\'s $HOME `x` "certs"/c.pem' },
  unset: ['ETCDCTL_USER'],
  prompt: { name: 'demo', colour: 1 },
};
const ask =
  'echo "$GREETING|${PATH%%:*}|$ETCDCTL_ENDPOINTS|$ETCDCTL_CERT|$ETCDCTL_USER|${ZDOTDIR-}|$(env | grep -c QUORATE_)|"';
const answer = `hello|/it's/bin|http://127.0.0.1:2379|/it's $HOME \`x\` "certs"/c.pem|||0|`;
const meddling = 'export GREETING=hello PATH=/usr/bin:/bin ETCDCTL_ENDPOINTS=other ETCDCTL_USER=root\n';

/** The output of an interactive shell of that kind, in a home with that start-up file. */
function answerOf(kind: ShellKind, file: string, login = false, more: Record<string, string> = {}): string {
  writeFileSync(join(home, file), meddling);
  const path = kind === 'zsh' ? '/usr/bin/zsh' : `/bin/${kind}`;
  const env = { HOME: home, PATH: '/usr/bin:/bin', ...more };
  const folder = join(home, 'start');
  const start = shellStart({ kind, path, name: kind }, folder, setting, { login, env });
  for (const [name, text] of Object.entries(start.files)) writeFileSync(join(folder, name), text);
  const { stdout } = spawnSync(path, [...start.args], {
    env: { ...env, ...setting.env, ...start.env },
    input: `${ask}\nexit\n`,
    encoding: 'utf8',
  });
  return stdout;
}

describe('a shell with its setting', () => {
  it('of bash reads the user\u2019s .bashrc first', () => {
    expect(answerOf('bash', '.bashrc')).toContain(answer);
  });

  it('of bash as a login shell reads the profile first', () => {
    expect(answerOf('bash', '.bash_profile', true)).toContain(answer);
  });

  it('of sh reads the file that ENV names first', () => {
    expect(answerOf('sh', '.shrc', false, { ENV: join(home, '.shrc') })).toContain(answer);
  });

  it('of zsh has its files in a folder of ours, which read the user\u2019s own and leave no trace', () => {
    const { args, env, files } = shellStart(
      { kind: 'zsh', path: '/bin/zsh', name: 'zsh' },
      '/start',
      setting,
      { login: false, env: {} },
    );
    expect([args, env['ZDOTDIR']]).toEqual([['-i'], '/start']);
    expect(Object.keys(files)).toEqual(['.zshenv', '.zprofile', '.zshrc', '.zlogin']);
    expect(files['.zshrc']).toMatch(/\. "\$ZDOTDIR\/\.zshrc"[\s\S]*unset ZDOTDIR[\s\S]*export PATH=/);
  });

  it.each(['bash', 'zsh', 'fish', 'sh', 'powershell'] as const)(
    'of %s has its password neither in a file nor on its command line',
    (kind) => {
      const secret = { bin: '/bin', env: { ETCDCTL_PASSWORD: 'hunter2' }, unset: [], prompt: setting.prompt };
      const options = { login: false, env: {} };
      const { args, env, files } = shellStart({ kind, path: '/x', name: kind }, '/start', secret, options);
      expect(JSON.stringify([args, files])).not.toContain('hunter2');
      expect(Object.values(env)).toContain('hunter2');
    },
  );

  it('of fish and PowerShell is told by a command that runs after theirs', () => {
    const of = (kind: ShellKind) =>
      shellStart({ kind, path: '/x', name: kind }, '/start', setting, { login: false, env: {} }).args;
    expect(of('fish')).toEqual([
      '-C',
      expect.stringContaining(
        'set -eg ETCDCTL_USER; set -qU ETCDCTL_USER && set -gx ETCDCTL_USER; set -gx ETCDCTL_ENDPOINTS $QUORATE_KEPT_ETCDCTL_ENDPOINTS; set -e QUO',
      ),
    ]);
    expect(of('powershell')).toEqual([
      '-NoLogo',
      '-NoExit',
      '-Command',
      expect.stringContaining("$Env:Path = '/it''s/bin' + [IO.Path]::PathSeparator + $Env:Path"),
    ]);
  });
});

it('PowerShell starts with a typographic quote in the path of its programs', () => {
  const shell = { kind: 'powershell', path: '/x', name: 'pwsh' } as const;
  const { args } = shellStart(
    shell,
    '/start',
    { ...setting, bin: '/O’Brien/bin' },
    { login: false, env: {} },
  );
  expect(args.at(-1)).toContain("'/O’’Brien/bin'");
});

it('a name of others cannot write into the terminal by the prompt, and leaves room in it', () => {
  const name = `\u001b]0;title\u0007\u001b[6nroot\u202e${'x'.repeat(1000)}`;
  const { env } = shellStart(
    { kind: 'bash', path: '/bin/bash', name: 'bash' },
    '/start',
    {
      ...setting,
      prompt: { name, colour: 1 },
    },
    { login: false, env: {} },
  );
  expect(env['QUORATE_KEPT_PROMPT']).toMatch(/^\\u001b\]0;title\\u0007\\u001b\[6nroot\\u202ex+$/);
  expect(env['QUORATE_KEPT_PROMPT']).toHaveLength(60);
});

it('a member name cannot send escape sequences through the cmd prompt', () => {
  const prompt = { name: `\u001b[2J${'x'.repeat(1000)}`, colour: 1 };
  const shell = { kind: 'cmd', path: 'cmd.exe', name: 'cmd' } as const;
  const { env } = shellStart(shell, '/start', { ...setting, prompt }, { login: false, env: {} });
  expect(env['PROMPT']).toBe(`\\u001b[2J${'x'.repeat(51)} $P$G`);
});
