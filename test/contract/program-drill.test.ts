import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestHome } from '../support/app/home';
import { ETCDCTL_WRITER, quorateRun } from '../support/program-drills';

let home: TestHome;
beforeEach(async () => (home = await TestHome.make()));
afterEach(() => home.dispose());

const run = (...args: readonly string[]) => quorateRun(home, args).ended;
const read = (file: string) => readFileSync(join(home.folder, file), 'utf8');

describe('quorate run --drill', { timeout: 120_000 }, () => {
  it('takes a program through a failover, and leaves its keys and its stdout alone', async () => {
    const program = `etcdctl watch --prefix '' & ${ETCDCTL_WRITER}`;
    const options = ['--drill', 'kill-leader', '--junit', 'a.xml', '--html', 'a.html', '--stop'];
    const { code, stdout, stderr } = await run(...options, '--', 'sh', '-c', program);
    expect(stderr).toContain('Your program survived.');
    expect(stderr).toMatch(/\| Killed n\d +\| \w+ +\| after .*, at n\d/);
    expect(code).toBe(0);
    expect(new Set(stdout.trim().split('\n'))).toEqual(new Set(['PUT', 'beat', '1']));
    expect(read('a.xml')).toContain('tests="1" failures="0"');
    expect(read('a.html')).toMatch(/Your program survived\..*<svg/);
  });

  it('does not count a program that ends before the drill as survived', async () => {
    const { code, stderr } = await run(
      '--drill',
      'kill-leader',
      '--junit',
      'a.xml',
      '--',
      'etcdctl',
      'put',
      'a',
      '1',
    );
    expect(stderr).toContain('Your program did not survive. It ended before the drill did, with status 0.');
    expect(code).toBe(1);
    expect(read('a.xml')).toContain('<failure type="ended-early"');
  });

  it.each([
    [['--junit', 'a.xml'], 'need --drill'],
    [['--drill', 'kill-all'], 'neither a built-in drill nor a file'],
    [['--drill', 'kill-leader', '--nodes', '1'], 'from 3 to 9'],
    [['--drill', 'kill-leader', '--junit', 'missing/a.xml'], 'cannot write “missing/a.xml”'],
  ])('refuses %j before it runs the program', async (options, text) => {
    const { code, stdout, stderr } = await run(...options, '--', 'echo', 'ran');
    expect(stderr).toContain(text);
    expect([code, stdout]).toEqual([2, '']);
  });
});
