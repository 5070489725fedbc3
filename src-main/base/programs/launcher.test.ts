import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, parse } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Launcher } from './launcher';

/** Reports how it was started. Only the leader of a process group can be signalled by its negative PID. */
const SCRIPT = `
  let hasOwnGroup = false;
  try { hasOwnGroup = process.kill(-process.pid, 0); } catch {}
  const { argv, env } = process;
  process.send({ args: argv.slice(2), asNode: env.ELECTRON_RUN_AS_NODE, folder: process.cwd(), hasOwnGroup });`;

async function reportOf(way: 'process' | 'detached'): Promise<unknown> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-launcher-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const launcher = new Launcher(folder);
  await mkdir(join(folder, 'helpers'));
  await writeFile(launcher.script('schema'), SCRIPT);
  const child = launcher[way]('schema', { args: ['a b'], stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  const [messages] = await Promise.all([once(child, 'message'), once(child, 'exit')]);
  return messages[0];
}

it('starts a child process as plain Node', async () => {
  expect(await reportOf('process')).toMatchObject({ args: ['a b'], asNode: '1', hasOwnGroup: false });
});

it('starts a detached process where neither Ctrl+C nor a removed folder affects it', async () => {
  expect(await reportOf('detached')).toEqual({
    args: ['a b'],
    asNode: '1',
    folder: parse(process.execPath).root,
    hasOwnGroup: process.platform !== 'win32',
  });
});
