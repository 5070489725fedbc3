import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ClientFinding } from '@shared/contract/client-findings';
import { onTestFinished } from 'vitest';
import type { ViewedCluster } from '../clients/viewed-cluster';
import { cleanEnv } from '../etcd/clean-env';
import { until } from '../until';

type Kind = ClientFinding['evidence']['kind'];

export function runUntilTestEnds(program: string, args: readonly string[]) {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'], env: cleanEnv() });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
  });
  return child;
}

/** Runs one of `programs.mjs` until the test ends. It begins on the cluster's first node. */
export async function runProgram(viewed: ViewedCluster, name: string) {
  const args = [join(import.meta.dirname, 'programs.mjs'), name, ...(await viewed.endpoints())];
  const child = runUntilTestEnds(process.execPath, args);
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const findings = async (...kinds: readonly Kind[]) =>
    (await viewed.state()).findings.filter(
      ({ process, evidence }) => process.pid === child.pid && kinds.includes(evidence.kind),
    );
  return {
    name,
    findings,
    /** Waits until it has printed a word that many times. */
    said: (word: 'ready' | 'lost', times = 1) =>
      until(`${name} says ${word}`, () => output.split(word).length > times),
    goOn: () => child.stdin.write('\n'),
    /** Waits for its finding of that kind. */
    earned: (kind: Kind) =>
      until(`${name} earns ${kind}`, async () => (await findings(kind))[0], {
        deadlineMs: 60_000,
        everyMs: 200,
      }),
    /** Waits until the Clients view lists it. */
    seen: () => viewed.client((client) => client.process?.pid === child.pid),
  };
}

export type Program = Awaited<ReturnType<typeof runProgram>>;

/** Runs programs, and waits until each is ready. */
export function readyPrograms(viewed: ViewedCluster, ...names: readonly string[]): Promise<Program[]> {
  return Promise.all(names.map((name) => readyProgram(viewed, name)));
}

export async function readyProgram(viewed: ViewedCluster, name: string): Promise<Program> {
  const program = await runProgram(viewed, name);
  await program.said('ready');
  await program.seen();
  return program;
}

/** The names of the programs that have a finding of these kinds, resolved or not. */
export async function accused(programs: readonly Program[], ...kinds: readonly Kind[]): Promise<string[]> {
  const found = await Promise.all(programs.map((program) => program.findings(...kinds)));
  return programs.filter((_, index) => found[index]?.length).map(({ name }) => name);
}

/** Kills the node on which the programs begin, and returns its name. */
export async function killFirstNode(viewed: ViewedCluster): Promise<string> {
  const node = (await viewed.local()).nodes[0]?.name ?? '';
  await viewed.engine.local.killNode({ cluster: viewed.cluster, node });
  return node;
}
