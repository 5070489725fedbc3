import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  lchownSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestHome } from '../support/app/home';
import { firstEtcd } from '../support/etcd/etcd';
import { until } from '../support/until';

let home: TestHome;
beforeEach(async () => (home = await TestHome.make()));
afterEach(async () => {
  const left = readdirSync(home.folder).filter((name) => name.startsWith('quorate-'));
  await home.dispose();
  expect(left).toEqual([]);
});

function drill(...args: readonly string[]) {
  const child = spawn(process.execPath, [resolve('out/main/cli.js'), 'drill', ...args], {
    cwd: home.folder,
    env: home.env(),
  });
  const said = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (chunk: Buffer) => (said[name] += chunk.toString()));
  return { child, said, ended: once(child, 'close').then(() => ({ ...said, code: child.exitCode })) };
}

describe('a drill without a window', { timeout: 120_000 }, () => {
  it('exits with 0 when the promises held, and prints only its report', async () => {
    const etcd = firstEtcd().version;
    writeFileSync(join(home.folder, 'a.html'), '', { mode: 0o600 });
    const { code, stdout } = await drill(
      'kill-leader',
      '--nodes',
      '3',
      '--etcd',
      etcd,
      '--json',
      '--html',
      'a.html',
      '--record',
      'a.quorate',
    ).ended;
    expect(JSON.parse(stdout)).toMatchObject({ outcome: 'held', etcd, operations: { lost: 0 } });
    expect(code).toBe(0);
    expect(readdirSync(home.folder)).toEqual(expect.arrayContaining(['a.html', 'a.quorate']));
    for (const name of ['a.html', 'a.quorate'])
      expect(statSync(join(home.folder, name)).mode & 0o077).toBe(0);
    expect(readFileSync(join(home.folder, 'a.html'), 'utf8')).toMatch(
      /Killed (n\d)\..*took over from \1.*\1 \(leader, term \d+\) was killed at .*No acknowledged write was lost\./,
    );
  });

  it('exits with 1 when a promise is broken', { tags: ['long'] }, async () => {
    writeFileSync(
      join(home.folder, 'own.yaml'),
      '{ title: T, about: A, steps: [{ title: S, say: S, do: [expect: no-writes] }] }',
    );
    const { code, stdout } = await drill('own.yaml').ended;
    expect(stdout).toContain('The drill did not go as planned.');
    expect(code).toBe(1);
  });

  it.each([
    [['kill-all'], 'neither a built-in drill nor a file'],
    [['kill-leader', '--nodes', '2'], 'from 3 to 9'],
    [['kill-leader', '--etcd', '2.3'], 'There is no etcd 2.3'],
    [['kill-leader', '--html', 'missing/a.html'], 'cannot write “missing/a.html”'],
    [['kill-leader', '--record', '.'], 'cannot write “.”'],
  ])('exits with 2 for %j', async (args, text) => {
    const { code, stderr } = await drill(...args).ended;
    expect(stderr).toContain(text);
    expect(stderr).not.toMatch(/^1\//m);
    expect(code).toBe(2);
  });

  it(
    'writes through no link, whether it is there at the start or appears later',
    { tags: ['long'] },
    async () => {
      const [own, report] = [join(home.folder, 'own'), join(home.folder, 'a.html')];
      writeFileSync(own, 'mine');
      const running = drill('kill-leader', '--html', 'a.html');
      await until('the drill runs', () => running.said.stderr.includes('1/'), { deadlineMs: 60_000 });
      symlinkSync(own, report);
      expect((await drill('kill-leader', '--record', 'a.html').ended).stderr).toContain(
        'cannot write “a.html”',
      );
      await running.ended;
      expect(readFileSync(own, 'utf8')).toBe('mine');
      expect(readFileSync(report, 'utf8')).toContain('Killed');
    },
  );

  it.runIf(process.getuid?.() === 0)(
    'writes into no folder behind a link that another user has planted',
    { tags: ['long'] },
    async () => {
      const shared = join(home.folder, 'shared');
      mkdirSync(shared);
      chmodSync(shared, 0o1777);
      symlinkSync(home.folder, join(shared, 'out'));
      lchownSync(join(shared, 'out'), 65_534, 65_534);
      expect((await drill('kill-leader', '--html', 'shared/out/a.html').ended).stderr).toContain(
        'cannot write',
      );
    },
  );

  it('finds the etcd in the settings, even one that is slow to start', async () => {
    const etcdPath = join(home.folder, 'etcd');
    writeFileSync(etcdPath, '#!/bin/sh\nsleep 1\necho "etcd Version: 3.6.99"\n', { mode: 0o755 });
    mkdirSync(home.data, { recursive: true });
    writeFileSync(join(home.data, 'settings.json'), JSON.stringify({ etcdPath }));
    const { stderr } = await drill('kill-leader', '--etcd', '2.3').ended;
    expect(stderr).toContain('(found: 3.6.99');
  });

  it('takes an etcd by the path of a link to it', { tags: ['long'] }, async () => {
    const { folder, version } = firstEtcd();
    symlinkSync(join(folder, 'etcd'), join(home.folder, 'etcd'));
    const script = '{ title: T, about: A, steps: [{ title: S, say: S, do: [expect: writes] }] }';
    writeFileSync(join(home.folder, 'own.yaml'), script);
    const { stdout } = await drill('own.yaml', '--etcd', './etcd', '--json').ended;
    expect(JSON.parse(stdout)).toMatchObject({ etcd: version });
  });

  it('stops its nodes at Ctrl+C, also one that is paused', { tags: ['long'] }, async () => {
    const { child, said, ended } = drill('hang-leader');
    await until('the leader is paused', () => said.stderr.includes('2/3'), { deadlineMs: 60_000 });
    child.kill('SIGINT');
    expect((await ended).code).toBe(2);
    expect(said.stderr).toContain('The drill was interrupted.');
  });
});
