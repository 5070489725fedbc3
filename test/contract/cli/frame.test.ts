import { existsSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { version } from '../../../package.json';
import { TestHome } from '../../support/app/home';
import { runCli } from '../../support/cli';

let home: TestHome;
beforeEach(async () => (home = await TestHome.make([])));
afterEach(() => home.dispose());

const quorate = (...args: readonly string[]) => runCli(args, { env: home.env() });

it('prints its version, also as JSON', async () => {
  expect(await quorate('--version')).toEqual({ code: 0, stdout: `${version}\n`, stderr: '' });
  expect(JSON.parse((await quorate('--json', '-V')).stdout)).toEqual({ version });
});

it('every command has --help and --json, and help makes no data folder', async () => {
  const commands = [...(await quorate('--help')).stdout.matchAll(/^ {2}([a-z-]+) \[options]/gm)].map(
    ([, name = '']) => name,
  );
  expect(commands).toEqual(expect.arrayContaining(['open', 'serve', 'drill', 'explain', 'completion']));
  for (const name of commands) {
    const { code, stdout } = await quorate(name, '--help');
    expect(stdout).toMatch(new RegExp(`^Usage: quorate ${name} .*--json`, 's'));
    expect(code).toBe(0);
  }
  expect(existsSync(home.data)).toBe(false);
});

it('a misspelt command ends with 2 and suggests the right one', async () => {
  expect(await quorate('explian')).toEqual({
    code: 2,
    stdout: '',
    stderr: "Unknown command 'explian'\n(Did you mean explain?)\nSee “quorate --help”.\n",
  });
});

it.each([
  [['drill', '--json'], 'USAGE'],
  [['--json', 'explain', 'not-there.log'], 'NOT_FOUND'],
  [['explain', '--json'], 'IMPORT_REFUSED'],
])('%j fails with JSON on stderr', async (args, code) => {
  const ended = await quorate(...args);
  const sentence = expect.stringMatching(/\w \w/) as unknown;
  expect(JSON.parse(ended.stderr)).toMatchObject({ error: { code, message: sentence, next: sentence } });
  expect(ended).toMatchObject({ code: 2, stdout: '' });
});
