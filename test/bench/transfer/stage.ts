import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { PlanRequest, ReadyPlan } from '@shared/contract/changes';
import { DisposableStore } from '../../../src-main/base/lifecycle';
import { type EngineClient, withEngine } from '../../../src-main/control/client';
import { askToHandOver } from '../../../src-main/control/dial';
import { TestHome } from '../../support/app/home';
import { startServer } from '../../support/app/served-app';
import { CLI } from '../../support/cli';
import { startCluster, type TestCluster } from '../../support/etcd/etcd';
import { print } from '../measure';
import { otherClient } from '../scale/other-client';

const asked = process.env['QUORATE_BENCH_KEYS'];
export const SIZES = asked === undefined ? [10_000, 1_000_000] : [Number(asked)];

export const PREFIX = '/a/';

/** One node with etcd's default limits for a transaction. */
export async function startNode(parts: DisposableStore) {
  const cluster = parts.add(await startCluster({ size: 1, flags: [`--quota-backend-bytes=${8 * 2 ** 30}`] }));
  return { cluster, endpoint: cluster.node('n1').clientUrl, other: otherClient({ cluster, parts }) };
}
export type Node = Awaited<ReturnType<typeof startNode>>;

export async function withParts<T>(use: (parts: DisposableStore) => Promise<T>): Promise<T> {
  const parts = new DisposableStore();
  return use(parts).finally(() => parts.dispose());
}

export async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** A figure's name, and its floor in milliseconds. */
interface Measured {
  readonly name: string;
  readonly floor: number;
}

/** Runs `work` with a new engine in the browser host, whose process is `pid`. */
export function withJobEngine<T>(work: (engine: EngineClient, pid: number) => Promise<T>): Promise<T> {
  return withParts(async (parts) => {
    const home = parts.add(await TestHome.make());
    const server = await startServer(home.env());
    parts.defer(async () => {
      server.child.kill();
      await server.ended;
    });
    return withEngine((engine) => work(engine, server.pid), { dataFolder: home.data, build: resolve('out') });
  });
}

/** Times the calls that a window makes, and prints the engine's peak memory beside that before them. Returns the time. */
export function measureJob({ name, floor }: Measured, work: (engine: EngineClient) => Promise<unknown>) {
  return withJobEngine(async (engine, pid) => {
    const before = peakMb(pid);
    const value = await timed(() => work(engine));
    print({ name, value, unit: 'ms', floor });
    print({ name: `${name}.memory`, value: peakMb(pid), unit: 'MB', floor: before });
    return value;
  });
}

/** Times the command, including the start of its engine. */
export function measureCommand({ name, floor }: Measured, args: readonly string[], exitCode = 0) {
  return withParts(async (parts) => {
    const home = parts.add(await TestHome.make());
    parts.defer(() => askToHandOver(home.data, AbortSignal.timeout(20_000)));
    const value = await timed(() => runQuietly(process.execPath, [CLI, ...args], home.env(), exitCode));
    print({ name, value, unit: 'ms', floor });
  });
}

export function etcdctlOf(cluster: TestCluster): [program: string, endpoints: string] {
  return [join(cluster.folder, 'etcdctl'), `--endpoints=${cluster.endpoints.join()}`];
}

/** Runs a program and drops its output. */
export async function runQuietly(program: string, args: readonly string[], env = process.env, exitCode = 0) {
  const child = spawn(program, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let said = '';
  child.stderr.on('data', (chunk: Buffer) => (said += chunk.toString()));
  await once(child, 'close');
  if (child.exitCode !== exitCode) throw new Error(`${args.join(' ')} ended with ${child.exitCode}: ${said}`);
}

/** All keys of a prefix of a node, as a source or a target. */
export async function placeOf(engine: EngineClient, { endpoint }: Node, prefix = PREFIX) {
  const opened = await engine.connections.open({ spec: { endpoints: [endpoint], tls: null, user: null } });
  const { done, value } = await opened.next();
  if (done === true) throw new Error('The connection did not open.');
  return { kind: 'connection', connection: value, prefix: Buffer.from(prefix) } as const;
}

/** The plan stays open until the engine's client ends. */
export async function planned(engine: EngineClient, request: PlanRequest): Promise<ReadyPlan> {
  const states = await engine.changes.plan(request);
  for (;;) {
    const { done, value } = await states.next();
    if (done === true || value.phase === 'failed') throw new Error(JSON.stringify(value));
    if (value.phase === 'ready') return value;
  }
}

export async function untilDone(engine: EngineClient, { job }: { readonly job: string }): Promise<void> {
  for await (const { jobs } of await engine.jobs.watch({})) {
    const status = jobs.find(({ id }) => id === job)?.status;
    if (status?.state === 'done') return;
    if (status && status.state !== 'running') throw new Error(JSON.stringify(status));
  }
}

export function peakMb(pid: number): number {
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * (1024 / 1e6);
}
