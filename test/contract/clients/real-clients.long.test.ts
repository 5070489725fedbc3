import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ClusterNode } from '@shared/contract/nodes';
import { expect, it } from 'vitest';
import { parseSamples, type Sample } from '../../../src-main/etcd/metrics/prometheus';
import { ViewedCluster } from '../../support/clients/viewed-cluster';
import { etcdctlAt } from '../../support/etcd/etcdctl';
import { kept } from '../../support/for-test';
import { type RunningProgram, startCommand } from '../../support/patterns/programs';
import { until } from '../../support/until';

const PYTHON_ETCD3 = resolve('.cache', 'programs', 'python-etcd3');
const worker = (file: string) => resolve('test', 'support', 'clients', file);

/** Quorate itself makes none of these calls, so etcd's counters of them are those of the clients. */
const UNARY = ['Put', 'Txn', 'DeleteRange', 'LeaseGrant'];
const METHODS = [...UNARY, 'LeaseKeepAlive'];

/** As the workers: Enter makes it rest, or go on. */
const ETCDCTL_LOOP = `toggles=0
while :; do
  if read -t 0.3; then toggles=$((toggles + 1)); echo "rests $toggles"; read; toggles=$((toggles + 1)); fi
  etcdctl "$@" --command-timeout=2s put /etcdctl/key value
done`;

type Counts = Record<string, number>;

function tally(pairs: Iterable<readonly [string, number]>, methods: readonly string[]): Counts {
  const counts = Object.fromEntries(methods.map((method) => [method, 0]));
  for (const [method, calls] of pairs) if (method in counts) counts[method] = (counts[method] ?? 0) + calls;
  return counts;
}

const minus = (now: Counts, before: Counts) =>
  Object.fromEntries(Object.entries(now).map(([method, calls]) => [method, calls - (before[method] ?? 0)]));

async function samplesOf(nodes: readonly ClusterNode[], name: string): Promise<readonly Sample[]> {
  const texts = nodes.map(async ({ clientUrl }) => (await fetch(`${clientUrl}/metrics`)).text());
  return parseSamples((await Promise.all(texts)).join('\n')).get(name) ?? [];
}

async function startedByEtcd(nodes: readonly ClusterNode[], methods: readonly string[]): Promise<Counts> {
  const samples = await samplesOf(nodes, 'grpc_server_started_total');
  return tally(
    samples.map(({ labels, value }) => [labels['grpc_method'] ?? '', value]),
    methods,
  );
}

async function watchersByEtcd(nodes: readonly ClusterNode[]): Promise<number> {
  const samples = await samplesOf(nodes, 'etcd_debugging_mvcc_watcher_total');
  return samples.reduce((sum, { value }) => sum + value, 0);
}

/** The counts in the details of all clients. The log names those that the list leaves out. */
async function startedByView(viewed: ViewedCluster): Promise<Counts> {
  const ids = [
    ...(await viewed.state()).clients.map(({ id }) => id),
    ...(await viewed.calls()).map(({ client }) => client),
  ];
  const details = await Promise.all([...new Set(ids)].map((id) => viewed.details(id)));
  const methods = details.flatMap((each) => each?.methods ?? []);
  return tally(
    methods.map(({ method, calls }) => [method, calls]),
    METHODS,
  );
}

/** Programs that write all the time, and can rest, so that two counts can be taken at the same point. */
class Writers {
  #toggles = 0;

  constructor(
    private readonly viewed: ViewedCluster,
    private readonly programs: readonly RunningProgram[],
  ) {}

  /** Waits until the log has five successful writes of each that began after this call. */
  async succeed(): Promise<void> {
    const since = new Date().toISOString();
    for (const key of ['/node/*', '/python/*', '/etcdctl/*'])
      await until(
        () => `${key} is written: ${this.programs.map((program) => program.output().slice(-500)).join('\n')}`,
        async () => {
          const puts = await this.viewed.calls({ methods: ['Put'], key });
          return puts.filter(({ at, status }) => at > since && status === 0).length >= 5;
        },
        { everyMs: 250, deadlineMs: 60_000 },
      );
  }

  async rest(): Promise<void> {
    this.toggle();
    for (const program of this.programs) await program.says(new RegExp(`rests ${this.#toggles}\\b`));
  }

  toggle(): void {
    this.#toggles++;
    for (const program of this.programs) program.pressEnter();
  }
}

it("agrees with etcd's counters while etcd3 of npm, etcd3 of Python and etcdctl go through a leader kill and a split", async () => {
  expect(
    existsSync(resolve(PYTHON_ETCD3, 'ready')),
    'Run node scripts/program-libraries.mjs python-etcd3',
  ).toBe(true);
  const viewed = await ViewedCluster.start(3);
  const { engine, cluster } = viewed;
  await viewed.open();
  const leader = await viewed.whole();
  // The leader comes first, so that a client that takes the first endpoint loses its member.
  const nodes = (await viewed.local()).nodes.toSorted(
    (one, other) => Number(other.name === leader) - Number(one.name === leader),
  );
  const endpoints = nodes.map(({ clientUrl }) => clientUrl);
  const flag = `--endpoints=${endpoints.join()}`;
  const [, lease = ''] = (await etcdctlAt(viewed.programs, endpoints)('lease', 'grant', '20')).split(' ');
  const start = (...command: string[]) => kept(startCommand(command));
  // It exits when its member has no leader for some seconds.
  start('bash', '-c', 'while :; do etcdctl "$@" watch --prefix /etcdctl/; done', 'loop', flag);
  start('etcdctl', flag, 'lease', 'keep-alive', lease);
  const writers = new Writers(viewed, [
    start(process.execPath, worker('worker.cjs'), ...endpoints),
    start('env', `PYTHONPATH=${PYTHON_ETCD3}`, 'python3', '-uB', worker('worker.py'), ...endpoints),
    start('bash', '-c', ETCDCTL_LOOP, 'loop', flag),
  ]);

  const agree = (byView: () => Promise<unknown>, byEtcd: () => Promise<unknown>) =>
    until(
      'the counts agree',
      async () => {
        expect(await byView()).toEqual(await byEtcd());
        return true;
      },
      { everyMs: 250 },
    );
  const watchesAndLeasesAgree = async () => {
    const held = async () => {
      const { clients } = await viewed.state();
      const holders = (of: 'watches' | 'leases') =>
        clients
          .flatMap((client) => Array<string>(client[of]).fill(client.process?.name.replace(/.* /, '') ?? ''))
          .sort();
      return {
        watches: holders('watches'),
        leases: holders('leases'),
        watchers: await watchersByEtcd(nodes),
      };
    };
    const oneEach = ['etcdctl', 'worker.cjs', 'worker.py'];
    await expect.poll(held).toEqual({ watches: oneEach, leases: oneEach, watchers: 3 });
  };

  await writers.succeed();
  const python = await viewed.client(
    ({ process, callsPerSecond }) => /worker\.py/.test(process?.name ?? '') && callsPerSecond > 0,
  );
  expect(python).toMatchObject({ members: [leader], userAgent: expect.stringContaining('grpc-python') });
  await writers.rest();
  await agree(
    () => startedByView(viewed),
    () => startedByEtcd(nodes, METHODS),
  );
  await watchesAndLeasesAgree();

  writers.toggle();
  await writers.succeed();
  await engine.local.killNode({ cluster, node: leader });
  await writers.succeed();
  await writers.rest();
  // The counters of the killed member are gone with it.
  for (const node of nodes.slice(1))
    await agree(
      async () =>
        tally(
          (await viewed.calls({ member: node.name })).map(({ method }) => [method, 1]),
          UNARY,
        ),
      () => startedByEtcd([node], UNARY),
    );
  expect((await viewed.details(python.id))?.watches).toContainEqual(
    expect.objectContaining({ member: leader, end: expect.objectContaining({ by: 'lost' }) }),
  );
  await engine.local.startNode({ cluster, node: leader });
  await viewed.whole();
  await watchesAndLeasesAgree();

  const [viewBefore, etcdBefore] = [await startedByView(viewed), await startedByEtcd(nodes, METHODS)];
  const alone = (await viewed.client(({ id }) => id === python.id)).members;
  const others = nodes.map(({ name }) => name).filter((name) => !alone.includes(name));
  writers.toggle();
  await engine.local.disturb({ cluster, fault: { kind: 'split', groups: [alone, others] } });
  await writers.succeed();
  await expect
    .poll(() => viewed.calls({ client: python.id, member: alone[0], onlyFailed: true }))
    .not.toEqual([]);
  await engine.local.heal({ cluster, id: null });
  await viewed.whole();
  await writers.succeed();
  await writers.rest();
  await agree(
    async () => minus(await startedByView(viewed), viewBefore),
    async () => minus(await startedByEtcd(nodes, METHODS), etcdBefore),
  );
  await watchesAndLeasesAgree();
}, 300_000);
