import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type DrillScript, drillScript } from '@shared/contract/drill-script';
import type { Cluster } from '@shared/contract/local';
import { microsOf } from '@shared/micros';
import * as v from 'valibot';
import { DisposableStore } from '../../src-main/base/lifecycle';
import { silentLog } from '../../src-main/base/log';
import { Drill } from '../../src-main/drills/drill';
import { builtIn } from '../../src-main/drills/built-in';
import { readDrill } from '../../src-main/drills/read-drill';
import { type EngineServices, openServices } from '../../src-main/services';
import { headlessHost } from '../../src-main/hosting/headless-host';
import { SettingsStore } from '../../src-main/settings/settings';
import type { EtcdFolder } from './etcd/etcd';
import { clusterOf, LocalFixture } from './local-clusters';

/** Runs `use` with the engine's services in a folder of its own, and proves afterwards that no process is left. */
export async function withServices(
  etcd: EtcdFolder,
  use: (services: EngineServices) => Promise<void>,
): Promise<void> {
  const parts = new DisposableStore();
  try {
    const { folder } = parts.add(await LocalFixture.make(etcd));
    const host = headlessHost(resolve('out', 'main'), false);
    await use(
      await openServices(
        {
          dataFolder: folder,
          settings: new SettingsStore(folder, silentLog),
          host,
          log: silentLog,
          path: etcd.folder,
        },
        parts,
      ),
    );
  } finally {
    await parts.dispose();
  }
}

/** A drill that is built in, without the pauses that are only for an audience. */
export async function scriptOf(id: string): Promise<DrillScript> {
  const { script, problems } = await readDrill(builtIn.get(id) ?? '');
  if (!script) throw new Error(`${id}: ${JSON.stringify(problems)}`);
  return {
    ...script,
    steps: script.steps.map((step) => ({ ...step, seconds: step.seconds > 2 ? step.seconds : 0 })),
  };
}

/** "Kill the leader" as one step that repeats. */
export function manyKills(repeat: number): DrillScript {
  const actions = [
    { kill: 'leader' },
    { expect: 'new-leader' },
    { expect: 'writes' },
    { start: 'all' },
    { expect: 'healthy' },
  ];
  return v.parse(drillScript, {
    title: 'Kills',
    about: 'Many',
    steps: [{ title: 'Kill', say: 'Again', do: actions, repeat, seconds: 0 }],
  });
}

/** Runs a drill to its report, and leaves its cluster running. */
export async function runDrill(services: EngineServices, script: DrillScript, nodes: number) {
  const drill = new Drill({ script, nodes, etcdPath: null, isStepwise: false }, services);
  await drill.ended;
  const { phase, cluster, steps } = drill.state.value;
  if (phase.kind !== 'ended' || !cluster) throw new Error(JSON.stringify({ phase, steps }));
  const connection = { kind: 'local', cluster: cluster.id } as const;
  const { timeline } = (await services.timelines.hold(connection)).value;
  const notes = steps.flatMap((step) => step.notes);
  return {
    drill,
    report: phase.report,
    notes,
    connection,
    timeline,
    cluster: clusterOf(services.clusters, cluster.id),
  };
}

/** The time in a line of etcd's log, in microseconds since 1970, read without the app's parser. */
export function timeIn(line: string): number {
  const [, seconds = '', fraction = '', zone = ''] = /"ts":"([^."]+)\.(\d+)([^"]+)"/.exec(line) ?? [];
  return microsOf(`${new Date(seconds + zone).toISOString().slice(0, 20)}${fraction.padEnd(6, '0')}Z`);
}

/** The lines of a log that have a time. etcd's threads can write them out of order, so none is earlier than the one before it. */
function timedLines(file: string): { readonly line: string; readonly at: number }[] {
  let latest = 0;
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => /"ts":"[^"]+"/.test(line))
    .map((line) => ({ line, at: (latest = Math.max(latest, timeIn(line))) }));
}

/** Each election in the logs of a cluster, read without the app's parser. */
export function electionsIn({ nodes }: Cluster) {
  const all = nodes.flatMap(({ name, logFile }) => {
    const lines = timedLines(logFile);
    return lines.flatMap(({ line, at }) => {
      const [, term] = /became leader at term (\d+)"/.exec(line) ?? [];
      if (term === undefined) return [];
      const stoodAt =
        lines.find((each) => each.line.includes(`became candidate at term ${term}"`))?.at ?? NaN;
      const votes = lines.filter(
        (each) => each.line.includes('received MsgVoteResp from') && each.line.includes(`at term ${term}"`),
      ).length;
      return { leader: name, term, at, stoodAt, votes };
    });
  });
  return all.sort((one, other) => one.at - other.at);
}
