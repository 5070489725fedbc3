import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { TestHome } from '../support/app/home';
import { CLI } from '../support/cli';
import { cleanEnv } from '../support/etcd/clean-env';
import { firstEtcd } from '../support/etcd/etcd';
import { freePorts } from '../support/ports';
import { median, print } from './measure';

/** The first election comes at random. By hand, the nodes also often wait for each other for a second or two: see `startFirstTime`. */
const ROUNDS = 41;
const NAMES = ['n1', 'n2', 'n3'];

/**
 * Measures `quorate run -- true` from its start to its end. The floor, run in turns with it, is the start of three such etcds
 * with etcd's defaults until each has logged its leader. Their end is not part of it.
 */
export async function throwaway(): Promise<void> {
  const home = await TestHome.make();
  // With this variable, every start of Node reads certificates first.
  const env = { ...home.env(), NODE_EXTRA_CA_CERTS: undefined };
  const [runs, floors]: [number[], number[]] = [[], []];
  try {
    for (let round = 0; round < ROUNDS; round++) {
      floors.push(await byHand(home.folder));
      const began = performance.now();
      execFileSync(process.execPath, [CLI, 'run', '--', 'true'], { env, cwd: home.folder });
      runs.push(performance.now() - began);
    }
    print({ name: 'run', value: median(runs), unit: 'ms', floor: median(floors) });
    print({ name: 'run.mean', value: mean(runs), unit: 'ms', floor: mean(floors) });
  } finally {
    await home.dispose();
  }
}

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value) / values.length;

async function byHand(parent: string): Promise<number> {
  const folder = await mkdtemp(join(parent, 'by-hand-'));
  const urls = (await freePorts(2 * NAMES.length)).map((port) => `http://127.0.0.1:${port}`);
  const etcd = join(firstEtcd().folder, 'etcd');
  const began = performance.now();
  const nodes = NAMES.map((name, index) => {
    const [peer, client] = [urls[index], urls[NAMES.length + index]];
    const flags = [
      `--name=${name}`,
      `--listen-client-urls=${client}`,
      `--advertise-client-urls=${client}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${NAMES.map((each, at) => `${each}=${urls[at]}`).join(',')}`,
    ];
    return spawn(etcd, flags, { cwd: folder, env: cleanEnv(), stdio: ['ignore', 'ignore', 'pipe'] });
  });
  const ends = nodes.map((node) => once(node, 'exit'));
  try {
    await Promise.all(nodes.map(({ stderr }) => untilLeader(stderr)));
    return performance.now() - began;
  } finally {
    for (const node of nodes) node.kill('SIGKILL');
    await Promise.all(ends);
    await rm(folder, { recursive: true });
  }
}

async function untilLeader(log: NodeJS.ReadableStream): Promise<void> {
  for await (const line of createInterface(log)) if (line.includes('elected leader')) return;
  throw new Error('An etcd ended before it had a leader');
}
