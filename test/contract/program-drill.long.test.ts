import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestHome } from '../support/app/home';
import { drillCommand, ETCDCTL_WRITER, quorateRun } from '../support/program-drills';
import { until } from '../support/until';

let home: TestHome;
beforeEach(async () => (home = await TestHome.make()));
afterEach(() => home.dispose());

const write = (file: string, text: string) => writeFileSync(join(home.folder, file), text);
const ENDPOINTS = '$(echo "$ETCD_ENDPOINTS" | tr , " ")';
const clients = {
  etcdctl: `etcdctl watch beat >/dev/null & etcdctl lock job sleep 600 & ${ETCDCTL_WRITER}`,
  'npm’s etcd3': `exec "${process.execPath}" "${resolve('test/support/clients/worker.cjs')}" ${ENDPOINTS}`,
};

describe('a drill of a program', { timeout: 240_000 }, () => {
  describe.each(Object.entries(clients))('that uses %s', (_, command) => {
    it.each([
      ['kill-leader', 'kill', 3],
      ['split-2-3', 'cut-off', 5],
    ])('shows that it survives %s', async (drill, kind, nodes) => {
      const { code, report } = await drillCommand(home, drill, command);
      expect(report).toMatchObject({ verdict: 'survived', nodes, skipped: 0, outage: { isOpen: false } });
      expect(report.faults).toMatchObject([
        { kind, success: { member: expect.stringMatching(/^n\d$/) as string } },
      ]);
      expect(report.methods.map(({ method }) => method)).toEqual(
        expect.arrayContaining(['Put', 'Watch', 'LeaseKeepAlive']),
      );
      expect(report.leases.kept).toBeGreaterThan(0);
      expect(code).toBe(0);
    });
  });

  it('fails one that gives up after a failed call', async () => {
    const command = 'while etcdctl --command-timeout=1s put beat 1; do sleep 0.1; done; sleep 600';
    const { code, report } = await drillCommand(home, 'lose-majority', command);
    expect(report).toMatchObject({ verdict: 'not-recovered', outage: { isOpen: true } });
    expect(code).toBe(1);
  });

  it.each([
    ['resumes', 'survived', ''],
    ['gives up', 'harmed', ".on('disconnected', () => watcher.cancel())"],
  ])('judges a program that only watches, and %s its watch, as %s', async (_, verdict, handler) => {
    write(
      'watch.cjs',
      `const { Etcd3 } = require(${JSON.stringify(resolve('node_modules/etcd3'))});
      new Etcd3({ hosts: process.env.ETCD_ENDPOINTS.split(',') }).watch().key('a').create()
        .then((watcher) => watcher.on('error', console.log)${handler});
      setInterval(() => {}, 1000);`,
    );
    const { report } = await drillCommand(home, 'rolling-restart', `exec "${process.execPath}" watch.cjs`);
    expect(report.verdict).toBe(verdict);
    expect(report.watches.lost).toBeGreaterThan(0);
  });

  it('takes the cluster from quorate.yaml, with its password and keys', async () => {
    write('quorate.yaml', 'nodes: 4\nsecurity: password\nkeys:\n  greeting: hello\n');
    const { report, stderr } = await drillCommand(
      home,
      'cut-off-leader',
      `etcdctl get greeting; ${ETCDCTL_WRITER}`,
    );
    expect(stderr).toContain('hello');
    expect(report).toMatchObject({ verdict: 'survived', nodes: 4 });
    expect(report.methods.map(({ method }) => method)).toContain('Authenticate');
  });

  it('claims nothing when TLS hides the calls', async () => {
    write('quorate.yaml', 'nodes: 1\nsecurity: tls\n');
    const { code, report } = await drillCommand(home, 'kill-leader', ETCDCTL_WRITER);
    expect(report).toMatchObject({ verdict: 'tls', nodes: 3, methods: [], faults: [{ kind: 'kill' }] });
    expect(code).toBe(1);
  });

  it.each(['fill-quota', 'compact-under-watch', 'failing-disk', 'replace-member'])(
    'can be %s',
    async (drill) => {
      expect((await drillCommand(home, drill, ETCDCTL_WRITER)).report.verdict).toBe('survived');
    },
  );

  it('says last that no fault hit the program', async () => {
    write(
      'miss.yaml',
      'title: Miss\nabout: Only n2 restarts.\nsteps:\n  - title: Restart n2\n    say: It misses.\n    seconds: 1\n    do:\n      - restart: n2\n',
    );
    const command = `export ETCDCTL_ENDPOINTS=\${ETCD_ENDPOINTS%%,*}; ${ETCDCTL_WRITER}`;
    const { stderr } = await quorateRun(home, ['--drill', 'miss.yaml', '--stop', '--', 'sh', '-c', command])
      .ended;
    expect(stderr.trimEnd().split('\n').at(-1)).toMatch(/^No fault hit .* --drill rolling-restart/);
  });

  it('waits for a program that outlasts it, and exits with its status', async () => {
    const command = 'until [ -e finish ]; do etcdctl put beat 1; sleep 0.1; done; exit 7';
    const { said, ended } = quorateRun(home, ['--drill', 'kill-follower', '--', 'sh', '-c', command]);
    await until('the drill', () => said.stderr.includes('your program still runs'), { deadlineMs: 120_000 });
    write('finish', '');
    expect(await ended).toMatchObject({
      code: 7,
      stderr: expect.stringContaining('Your program survived.') as string,
    });
  });

  it('still reports when it is interrupted', async () => {
    const { child, said, ended } = quorateRun(home, [
      '--drill',
      'kill-leader',
      '--',
      'etcdctl',
      'watch',
      'a',
    ]);
    await until('the fault', () => said.stderr.includes('2/3'), { deadlineMs: 120_000 });
    child.kill('SIGTERM');
    expect(await ended).toMatchObject({
      code: 143,
      stderr: expect.stringContaining('The drill was interrupted.') as string,
    });
  });
});
