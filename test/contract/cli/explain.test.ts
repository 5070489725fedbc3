import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestHome } from '../../support/app/home';
import { CLI, runCli, startCli } from '../../support/cli';

const SAMPLES = resolve('src-main/timeline/files/samples');
const LOGS = ['n1.log', 'n2.log'].map((name) => join(SAMPLES, '3.4-kill', name));
const NO_QUORUM = readFileSync(join(SAMPLES, '3.6-quorum', 'n1.log'));

let home: TestHome;
beforeEach(async () => (home = await TestHome.make([])));
afterEach(() => home.dispose());

it('tells the story of several logs, and leaves no file behind', async () => {
  const { code, stdout, stderr } = await runCli(['explain', ...LOGS], { env: home.env() });
  expect(stdout).toMatch(/Times follow the clock of .*\n\n.* took over from .*\n {2}.*became the leader\./s);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(readdirSync(home.folder)).toEqual([]);
});

it('reads gzip on standard input, and prints each fact with its sentence as JSON', async () => {
  const { stdout } = await runCli(['explain', '--json'], { env: home.env(), input: gzipSync(NO_QUORUM) });
  const { stories } = JSON.parse(stdout) as { stories: { kind: string; parts: unknown[] }[] };
  expect(stories.find(({ kind }) => kind === 'no-quorum')?.parts).toContainEqual(
    expect.objectContaining({
      fact: expect.objectContaining({ kind: 'no-quorum' }) as unknown,
      text: expect.stringContaining('a quorum needs 2') as unknown,
    }),
  );
});

it('writes out the escape characters in the name of a file', async () => {
  const file = join(home.folder, 'a\x1b[2J.log');
  writeFileSync(file, Buffer.from([0xff, 0x00, 0xff, 0x0a]));
  const { stderr } = await runCli(['explain', file], { env: home.env() });
  expect(stderr).toContain(String.raw`a\u001b[2J.log`);
});

it('asks for the files in a folder', async () => {
  const { code, stderr } = await runCli(['explain', SAMPLES], { env: home.env() });
  expect(stderr).toContain(`as in “${SAMPLES}/*.log”`);
  expect(code).toBe(2);
});

it('ends quietly when its reader has gone', async () => {
  const { child, ended } = startCli(['explain', ...LOGS], { env: home.env() });
  child.stdout.destroy();
  expect(await ended).toMatchObject({ code: 0, stderr: '' });
});

it('ends quietly at Ctrl+C while it waits for input', async () => {
  const child = spawn(process.execPath, [CLI, 'explain'], { env: home.env() });
  const stderr = child.stderr.toArray();
  // More than a pipe holds, so the write ends only once the command reads.
  await new Promise((written) => child.stdin.write(Buffer.alloc(4 * 2 ** 20, '\n'), written));
  child.kill('SIGINT');
  expect(await once(child, 'close')).toEqual([130, null]);
  expect(await stderr).toEqual([]);
});
