import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forTest } from '../../support/for-test';
import { freePorts } from '../../support/ports';
import { startServer } from '../../support/routes/server-process';
import { TestSshd } from '../../support/routes/sshd';
import { never, routeSetup } from '../../support/routes/test-route';
import { until } from '../../support/until';

const pod = { kind: 'kubectl', context: 'prod eu', namespace: 'kube-system', pod: 'etcd-a' } as const;
const alias = { kind: 'system-ssh', host: 'db', port: null, user: '' } as const;

/** The command lines that name `folder`, as those of the stand-ins do. */
function running(folder: string): string[] {
  const lines = execFileSync('ps', ['-A', '-ww', '-o', 'args='], { encoding: 'utf8' }).split('\n');
  return lines.filter((line) => line.includes(folder));
}

async function withAlias(...more: string[]) {
  const sshd = await forTest(TestSshd.start());
  const setup = await routeSetup();
  setup.home.configureSsh([
    'Host db',
    'HostName 127.0.0.1',
    `Port ${sshd.port}`,
    `IdentityFile ${sshd.keyFile}`,
    ...more,
  ]);
  return { ...setup, sshd, signIns: () => sshd.log.match(/Accepted publickey/g)?.length };
}

test('kubectl is started again after it has lost its pod, whether it exits or not, and ends with the route', async () => {
  const { open, home, echo: server } = await routeSetup();
  const { route, echo, hops } = open(pod);
  expect(await hops()).toMatchObject([{ kind: 'kubectl', name: 'kube-system/etcd-a', failure: null }]);
  expect(home.kubectlRuns[0]?.args.join(' ')).toMatch(
    /^--context=prod eu --namespace=kube-system port-forward --address=127.0.0.1 pod\/etcd-a :\d+$/,
  );
  for (const then of ['exits', 'stays'] as const) {
    const stream = (await route.dial(server.address, never)).resume();
    expect(await echo()).toBe('hello');
    home.dropKubectl(then);
    await until('the open connection ends', () => stream.closed);
    await until('the route is back', () => echo());
  }
  expect(home.kubectlRuns).toHaveLength(3);
  await route.dispose();
  await expect.poll(() => running(home.folder)).toEqual([]);
});

test('a failure of kubectl has its words and its command', async () => {
  const { open, home } = await routeSetup();
  expect(await open({ ...pod, pod: 'missing' }).failure()).toMatchObject({
    code: 'ROUTE_PROGRAM_FAILED',
    data: {
      detail: 'Error from server (NotFound): pods "missing" not found',
      command: expect.stringMatching(/^kubectl '--context=prod eu' /),
    },
  });
  expect(await open(pod, {}, { PATH: join(home.folder, 'none') }).failure()).toMatchObject({
    code: 'ROUTE_PROGRAM_MISSING',
  });
});

test('the system’s ssh checks the host, signs in once for all connections, and comes back', async () => {
  const { sshd, open, home, signIns } = await withAlias('RemoteCommand tmux', 'RequestTTY force');
  const { route, echo, failure, hops } = open(alias);
  expect(await failure()).toMatchObject({
    code: 'ROUTE_PROGRAM_FAILED',
    data: { detail: expect.stringContaining('Host key verification failed'), command: 'ssh db' },
  });
  sshd.trustIn(home.folder);
  expect(await hops()).toMatchObject([{ kind: 'system-ssh', name: 'db', failure: null }]);
  const large = 'x'.repeat(3_000_000);
  expect((await echo(large)) === large).toBe(true);
  expect(await route.exec('cat; exit 3', { input: 'secret', signal: never })).toMatchObject({
    code: 3,
    stdout: Buffer.from('secret'),
  });
  expect(await failure({ host: '127.0.0.1', port: (await freePorts(1))[0] ?? 0 })).toMatchObject({
    code: 'ROUTE_TARGET_UNREACHABLE',
    data: { detail: 'Connection refused' },
  });
  expect(signIns()).toBe(1);

  sshd.dropConnections();
  await until('the route is back', () => echo());
  await route.dispose();
  await expect.poll(() => running(home.folder)).toEqual([]);
});

test('the system’s ssh uses a master that the user has opened, and leaves it running', async () => {
  const { sshd, open, home, signIns } = await withAlias('ControlPath ${HOME}/m');
  const socket = join(home.folder, 'm');
  sshd.trustIn(home.folder);
  await forTest(
    startServer(join(home.folder, 'ssh'), ['-M', '-N', '-S', socket, 'db'], () => existsSync(socket)),
  );
  const { route, echo } = open(alias);
  expect(await echo()).toBe('hello');
  await route.dispose();
  expect(await open(alias).echo()).toBe('hello');
  expect(signIns()).toBe(1);
});
