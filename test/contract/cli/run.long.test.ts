import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { processesWith } from '../../support/app/leaks';
import { CLI } from '../../support/cli';
import { firstEtcd } from '../../support/etcd/etcd';
import { forTest } from '../../support/for-test';
import { ReleaseServer } from '../../support/release-server';
import { project } from '../../support/throwaway';
import { until } from '../../support/until';

const ONE = ['--nodes', '1', '--'];

describe('quorate run', () => {
  it.each([
    [127, ['no-such-program', '--json'], 'The command “no-such-program” was not found.'],
    [126, ['./notes.txt'], 'The command “./notes.txt” cannot be run (EACCES).'],
    [137, ['sh', '-c', 'kill -KILL $$'], ''],
  ])('exits with %i for %j', async (code, command, said) => {
    const { run, write } = await project();
    await write('notes.txt', 'text');
    const { stderr, ...ended } = await run([...ONE, ...command]);
    expect({ ...ended, said: stderr.split('\n')[0] }).toEqual({ code, stdout: '', said });
  });

  it('names the line of a mistake in the file, and does not run the command', async () => {
    const { run, write, leftovers } = await project();
    await write('quorate.yaml', 'keys: {}\nnodes: many\n');
    expect(await run(['echo', 'ran'])).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringMatching(/line 2/i),
    });
    expect(await leftovers()).toEqual([]);
    expect(await run(['--no-file', ...ONE, 'echo', 'ran'])).toMatchObject({ code: 0, stdout: 'ran\n' });
  });

  it.each(['password', 'tls', 'mutual-tls'])(
    'gives etcdctl what a cluster with %s asks for',
    async (security) => {
      const { run } = await project();
      const ended = await run(['--security', security, ...ONE, 'etcdctl', 'put', 'a', 'b']);
      expect(ended).toMatchObject({ code: 0, stdout: 'OK\n' });
    },
  );

  it('lets the command use quorate on its cluster', async () => {
    const { run } = await project();
    const { code, stdout } = await run(['--', process.execPath, CLI, 'kill', 'leader', '--json']);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ hasQuorum: true, isHealthy: false });
  });

  it('gives ten runs at once a cluster each', async () => {
    const { run, leftovers } = await project();
    const script = 'etcdctl put "$$" here >/dev/null && etcdctl get --prefix "" --print-value-only';
    const runs = Array.from({ length: 10 }, () => run(['--', 'sh', '-c', script]));
    for (const ended of await Promise.all(runs)) expect(ended).toMatchObject({ code: 0, stdout: 'here\n' });
    expect(await leftovers()).toEqual([]);
  });

  it('downloads a missing etcd once for runs that start together, and keeps it', async () => {
    const etcd = firstEtcd();
    const { home, run } = await project([]);
    const server = await forTest(ReleaseServer.start({ etcd }));
    const env = { PATH: '', QUORATE_RELEASE_BASE: server.base };
    const args = ['--etcd', etcd.version, ...ONE, 'etcdctl', 'put', 'a', 'b'];
    for (const ended of await Promise.all([run(args, env), run(args, env)]))
      expect(ended).toMatchObject({ code: 0, stdout: 'OK\n' });
    expect(await readdir(join(home.data, 'etcd'))).toContain(etcd.version);
    expect(await run(args, env)).toEqual({ code: 0, stdout: 'OK\n', stderr: '' });
  });
});

describe('the end of quorate run', () => {
  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('passes %s on, and keeps the cluster for the command’s clean-up', async (signal, code) => {
    const { start, leftovers } = await project();
    const script = `trap 'etcdctl put a b; exit ${code}' INT TERM; sh -c 'sleep 1000; :' "$PWD" & echo ready; wait`;
    const { child, said, ended } = start([...ONE, 'sh', '-c', script]);
    await until('the command runs', () => said.stdout.includes('ready'));
    child.kill(signal);
    expect(await ended).toMatchObject({ code, stdout: 'ready\nOK\n' });
    expect(await leftovers()).toEqual([]);
  });

  it('kills a command that ignores SIGTERM', async () => {
    const { start } = await project();
    const { child, said, ended } = start([...ONE, 'sh', '-c', 'trap "" TERM; echo ready; sleep 1000']);
    await until('the command runs', () => said.stdout.includes('ready'));
    child.kill('SIGTERM');
    expect((await ended).code).toBe(137);
  });

  describe.each(['SIGINT', 'SIGKILL'] as const)('by %s', (signal) => {
    it.each(['throwaway.js', 'relay.js', '--data-dir'])('leaves nothing as soon as %s runs', async (text) => {
      const { folder, start, spawner, expectNothingLeftSoon } = await project();
      const { child, ended } = start(['--', ...spawner]);
      const runs = () => processesWith(folder).some(({ command }) => command.includes(text));
      await until(`${text} runs`, runs, { everyMs: 1 });
      child.kill(signal);
      await ended;
      await expectNothingLeftSoon();
    });
  });

  it('cleans up for a host that was killed', async () => {
    const { folder, start, spawner, leftovers } = await project();
    const { child, said, ended } = start([...ONE, ...spawner]);
    await until('the command runs', () => said.stdout.includes('ready'));
    for (const { pid } of processesWith(`throwaway.js ${folder}`)) process.kill(pid, 'SIGKILL');
    child.kill('SIGTERM');
    expect((await ended).code).toBe(143);
    expect(await leftovers()).toEqual([]);
  });

  it('leaves nothing of a run inside a run', async () => {
    const { start, spawner, expectNothingLeftSoon } = await project();
    const { child, said } = start([...ONE, process.execPath, CLI, 'run', ...ONE, ...spawner]);
    await until('the command runs', () => said.stdout.includes('ready'));
    child.kill('SIGKILL');
    await expectNothingLeftSoon();
  });
});
