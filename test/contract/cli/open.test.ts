import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { delimiter, join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { TestHome } from '../../support/app/home';
import { startCli } from '../../support/cli';
import { until } from '../../support/until';

let home: TestHome;
beforeEach(async () => (home = await TestHome.make([])));
afterEach(() => home.dispose());

/** Runs `quorate` with a socket for a display, and with scripts for Electron (none for null) and Chromium. */
async function quorate(electron: string | null, args: readonly string[] = [], more: NodeJS.ProcessEnv = {}) {
  const bin = join(home.folder, 'bin');
  mkdirSync(bin);
  const script = (name: string, text: string) =>
    writeFileSync(join(bin, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  if (electron !== null) script('electron', electron);
  script('chromium', 'echo "$@" > "$HOME/opening"; mv "$HOME/opening" "$HOME/opened"');
  const display = createServer((socket) => socket.destroy()).listen(join(home.folder, 'display'));
  await once(display, 'listening');
  const env = {
    ...home.env(),
    PATH: [bin, process.env['PATH']].join(delimiter),
    DISPLAY: '',
    WAYLAND_DISPLAY: join(home.folder, 'display'),
    ELECTRON_OVERRIDE_DIST_PATH: bin,
    ...more,
  };
  const running = startCli(args, { env });
  onTestFinished(() => {
    display.close();
    running.child.kill();
  });
  const served = async () => {
    await until('it serves', () => running.said.stdout.includes('Quorate is at http'));
    running.child.kill('SIGINT');
    return running.ended;
  };
  return { ...running, served };
}

it('opens the window with this app, and not as Node', async () => {
  const { ended } = await quorate('echo "[$ELECTRON_RUN_AS_NODE]" "$@"', [], { ELECTRON_RUN_AS_NODE: '1' });
  const { code, stdout } = await ended;
  expect(stdout.replace('--no-sandbox ', '')).toBe(`[] ${resolve('.')}\n`);
  expect(code).toBe(0);
});

it('Ctrl+C ends the app, and waits for it', async () => {
  const { child, said, ended } = await quorate(
    'trap "echo ended; exit 0" TERM; echo open; while :; do sleep 0.1; done',
  );
  await until('the app is open', () => said.stdout === 'open\n');
  child.kill('SIGINT');
  expect(await ended).toMatchObject({ code: 0, stdout: 'open\nended\n' });
});

it('does not serve when the app finds the data folder taken', async () => {
  const { ended } = await quorate('echo "Quorate is already open." >&2; exit 3', ['--json']);
  const { code, stdout, stderr } = await ended;
  expect(stderr).toContain('{"error":{"code":"DATA_FOLDER_LOCKED","message":"Quorate is already open."');
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
});

it.each([
  ['echo "libgtk-3.so.0 is missing" >&2; exit 127', {}, 'ended at once with 127 (libgtk-3.so.0 is missing).'],
  ['echo "The SUID sandbox helper binary was found" >&2; exit 1', {}, 'sudo chown root'],
  ['exit 0', { WAYLAND_DISPLAY: '' }, 'There is no display'],
])('serves with the given options when the window cannot open: %s %j', async (electron, env, reason) => {
  const { served } = await quorate(electron, ['--host', 'localhost'], env);
  const { code, stdout, stderr } = await served();
  expect(stderr).toContain(reason);
  expect(stdout).toContain('http://127.0.0.1:');
  expect(code).toBe(0);
});

it('without Electron it opens a browser at a private page, which it deletes', async () => {
  const { served } = await quorate(null);
  const opened = join(home.folder, 'opened');
  await until('the browser starts', () => existsSync(opened));
  expect(readFileSync(opened, 'utf8')).toMatch(/--app=file:\S+quorate\.html\n$/);
  await served();
  expect(readdirSync(home.folder).filter((name) => name.startsWith('quorate-open'))).toEqual([]);
});
