import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { defaultTuning } from '@shared/contract/local';
import { type ClusterSecurity, hasTls } from '@shared/contract/local-security';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { exportSnippet } from '../../../src-main/snippets/export/files';
import type { ExportedCluster } from '../../../src-main/snippets/export/plan';
import { cleanEnv } from '../../support/etcd/clean-env';
import { firstEtcd } from '../../support/etcd/etcd';
import { kept } from '../../support/for-test';
import { startCommand } from '../../support/patterns/programs';
import { freePorts } from '../../support/ports';
import { savedIn } from '../../support/snippets';
import { until } from '../../support/until';

const execute = promisify(execFile);
const etcd = firstEtcd();
const PATH = [etcd.folder, process.env['PATH']].join(delimiter);
const ROOT_PASSWORD = `it's"$ü`;
const LIMIT = { timeout: 120_000 };
const LONG = { ...LIMIT, tags: ['long'] };
/** Wrong quoting would change it in every form. */
const ODD_FLAG = `--discovery-srv-name=it's "$HOME" %n \\ #`;

/** A cluster with TLS and a user is one in which the user has turned authentication on. */
async function clusterOf(
  size: number,
  security: ClusterSecurity,
  user: string | null,
): Promise<ExportedCluster> {
  const ports = await freePorts(2 * size);
  const nodes = Array.from({ length: size }, (_, index) => {
    const [clientPort = 0, peerPort = 0] = ports.slice(2 * index);
    const clientUrl = `${hasTls(security) ? 'https' : 'http'}://127.0.0.1:${clientPort}`;
    return { name: `n${index + 1}`, clientPort, peerPort, clientUrl, isRemoved: false };
  });
  const tuning = { ...defaultTuning, extraFlags: [ODD_FLAG] };
  return { id: 'abcd', name: 'My "$(demo)"', version: etcd.version, tuning, security, user, nodes };
}

/** Expects that all nodes answer a client that has what the security needs, and refuse one that has less. */
async function expectServing({ nodes, security, user }: ExportedCluster, tls: string): Promise<void> {
  const etcdctl = (...args: string[]) =>
    execute('etcdctl', [`--endpoints=${nodes.map(({ clientUrl }) => clientUrl).join()}`, ...args], {
      env: { ...cleanEnv(), PATH },
    });
  const all = [
    ...(hasTls(security) ? [`--cacert=${tls}/ca.crt`] : []),
    ...(security === 'mutual-tls' ? [`--cert=${tls}/client.crt`, `--key=${tls}/client.key`] : []),
    ...(user ? ['--user=root', `--password=${ROOT_PASSWORD}`] : []),
  ];
  await until('a write succeeds', () => etcdctl(...all, 'put', 'a', 'b').catch(() => null), {
    deadlineMs: 60_000,
    everyMs: 300,
  });
  expect((await etcdctl(...all, 'member', 'list')).stdout.trim().split('\n')).toHaveLength(nodes.length);
  const put = (...args: string[]) => etcdctl(...args, '--command-timeout=1s', 'put', 'a', 'b');
  if (user) await expect(put(...all, '--password=wrong')).rejects.toThrow('authentication failed');
  if (security === 'mutual-tls') await expect(put(`--cacert=${tls}/ca.crt`)).rejects.toThrow();
}

async function startScript(folder: string, password = ROOT_PASSWORD) {
  // What `quorate env` leaves in a shell must not count.
  const stale = { ETCDCTL_USER: 'other', ETCDCTL_CACERT: '/missing', ETCD_NAME: 'other' };
  const command = ['sh', '-c', 'echo "pid $$"; exec sh "$0"', join(folder, 'etcd-my-demo.sh')];
  const script = kept(startCommand(command, { ...stale, PATH, ROOT_PASSWORD: password }));
  const [, pid] = await script.says(/pid (\d+)/);
  return { ...script, interrupt: () => process.kill(Number(pid), 'SIGINT') };
}

it('the script runs a secured cluster until it is interrupted', LIMIT, async () => {
  const cluster = await clusterOf(1, 'tls', 'root');
  const folder = await savedIn((await exportSnippet(cluster, 'script')).files);
  const script = await startScript(folder);
  await script.says(/The cluster runs at/);
  expect(script.output()).not.toContain('"level"');
  await expectServing(cluster, join(folder, 'etcd-my-demo/tls'));
  script.interrupt();
  expect(await script.ended).toBe(130);
});

it.for([
  ['none', null],
  ['password', 'root'],
  ['mutual-tls', null],
] as const)(
  'the script runs three nodes with the security %s, also a second time',
  LONG,
  async ([security, user]) => {
    const cluster = await clusterOf(3, security, user);
    const { files } = await exportSnippet(cluster, 'script');
    const folder = await savedIn(files);
    for (let run = 0; run < 2; run++) {
      const script = await startScript(folder);
      await script.says(/The cluster runs at/);
      await expectServing(cluster, join(folder, 'etcd-my-demo/tls'));
      const atSamePorts = await startScript(await savedIn(files));
      await atSamePorts.says(/A node has ended.*address already in use/);
      expect(await atSamePorts.ended).toBe(1);
      script.interrupt();
      await script.ended;
    }
    if (!user) return;
    const wrong = await startScript(folder, 'wrong');
    expect(await wrong.ended).not.toBe(0);
    expect(wrong.output()).toContain('authentication failed');
  },
);

/** Runs a script with stand-ins for docker and systemctl, and the nodes' commands once it has asked for their start. */
async function runWithStandIns(script: string, commands: string[][]) {
  const started = 'touch "$(dirname "$0")/started"\n';
  const standIns = [
    { name: 'docker', text: `#!/bin/sh\n[ "$2" = up ] || { shift 8; exec "$@"; }\n${started}` },
    { name: 'systemctl', text: `#!/bin/sh\n${started}` },
  ];
  const folder = await savedIn(standIns);
  for (const { name } of standIns) await chmod(join(folder, name), 0o755);
  const running = kept(startCommand(['sh', script], { PATH: [folder, PATH].join(delimiter), ROOT_PASSWORD }));
  await until(
    () => `the start: ${running.output()}`,
    () => existsSync(join(folder, 'started')),
    { deadlineMs: 60_000 },
  );
  for (const command of commands) kept(startCommand(command, { PATH }));
  expect(await running.ended, running.output()).toBe(0);
}

interface Service {
  readonly image: string;
  readonly command: string[];
  readonly ports: string[];
}

it('the commands of the Compose file make a secured cluster', LONG, async () => {
  const cluster = await clusterOf(3, 'mutual-tls', 'root');
  const { files } = await exportSnippet(cluster, 'compose');
  const folder = await savedIn(files);
  const { services } = parse(files[0]?.text ?? '') as { services: Record<string, Service> };
  const commands = cluster.nodes.map(({ name, clientPort, peerPort }) => {
    const { image, command = [], ports } = services[name] ?? {};
    expect(image).toBe(`gcr.io/etcd-development/etcd:v${etcd.version}`);
    expect(ports).toEqual([`127.0.0.1:${clientPort}:2379`]);
    expect(command).toContain(ODD_FLAG.replace('$', '$$$$'));
    return command.map((word) =>
      word
        .replace('0.0.0.0:2379', `127.0.0.1:${clientPort}`)
        .replace('0.0.0.0:2380', `127.0.0.1:${peerPort}`)
        .replace(/n(\d):2380/g, (_, n: string) => `127.0.0.1:${cluster.nodes[Number(n) - 1]?.peerPort}`)
        .replace('=/data', `=${folder}/${name}`)
        .replace('=/tls', `=${folder}/etcd-my-demo-tls`),
    );
  });
  await runWithStandIns(join(folder, 'compose-up.sh'), commands);
  await expectServing(cluster, join(folder, 'etcd-my-demo-tls'));
});

it('the units are valid, and their commands make a secured cluster', LONG, async () => {
  const cluster = await clusterOf(3, 'mutual-tls', 'root');
  const { files } = await exportSnippet(cluster, 'systemd');
  const here = (text: string) =>
    text.replace('ExecStart=etcd', `ExecStart=${etcd.folder}/etcd`).replace(/([ =])\/etc\//g, '$1./etc/');
  const folder = await savedIn(files.map(({ name, text }) => ({ name, text: here(text) })));
  await mkdir(join(folder, 'etc/systemd/system'), { recursive: true });
  const units = files.filter(({ name }) => name.endsWith('.service'));
  const verified = await execute('systemd-analyze', [
    'verify',
    ...units.map(({ name }) => join(folder, name)),
  ]);
  expect(verified.stdout + verified.stderr).toBe('');
  const commands = units.map(({ text }) =>
    (/^ExecStart=([^]*?[^\\])$/m.exec(text)?.[1] ?? '')
      .split(' \\\n  ')
      .map((word) => (word.startsWith('"') ? String(JSON.parse(word)).replace(/([%$])\1/g, '$1') : word))
      .map((word) =>
        word.replace('/var/lib', folder).replace(/\/run\/credentials\/[^/]+/, `${folder}/etc/etcd-my-demo`),
      ),
  );
  expect(commands[0]).toContain(ODD_FLAG);
  await runWithStandIns(join(folder, 'install-units.sh'), commands);
  await expectServing(cluster, join(folder, 'etc/etcd-my-demo'));
});
