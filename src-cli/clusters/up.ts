import {
  type Cluster,
  clusterName,
  type ClustersState,
  defaultTuning,
  MAX_NAME_LENGTH,
  MAX_NODES,
} from '@shared/contract/local';
import { withoutRemoved } from '@shared/contract/nodes';
import { DEFAULT_SIZE } from '@shared/local/defaults';
import { isAlive } from '@shared/local/running';
import * as v from 'valibot';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { failureOf } from '../../src-renderer/rpc/failure';
import type { Invocation, Run } from '../frame/action';
import { CommandError, COULD_NOT_RUN, FINDING, FINE } from '../frame/exit';
import { problemOf } from '../frame/problem';
import { texts } from '../texts/index';
import { named } from './choose-cluster';
import { obtainEtcd, runsEtcd } from './choose-etcd';
import { clustersOf, current, until } from './live';
import { type Observed, settle } from './settle';
import { failedNodes, storyOf } from './story';
import { endpointsOf, hasQuorum, summaryOf } from './summary';
import { upFromFile, type UpOptions } from './up-from-file';
import { DEFAULT_NAME } from './words';

const words = texts.clusters.up;
/** Enough to turn authentication on, on a busy machine. Milliseconds. */
const AUTH_MS = 30_000;
/** The engine has the list of clusters at hand. Milliseconds. */
const LOOK_MS = 2000;

export const up: Run<UpOptions> = async (invocation) => {
  const { options, output } = invocation;
  const { name: typed = DEFAULT_NAME, nodes = DEFAULT_SIZE } = options;
  if (nodes < 1 || nodes > MAX_NODES) throw new CommandError('USAGE', words.badSize(MAX_NODES));
  if (!v.safeParse(clusterName, typed).success)
    throw new CommandError('USAGE', words.badName(MAX_NAME_LENGTH));

  const observed = await withEngine(async (engine) => {
    const built = await upFromFile(engine, invocation);
    const name = built?.name ?? typed;
    const file = built && { path: built.path, hasChanged: built.state === 'changed' };
    const start = () => bringUp(engine, name, invocation);
    try {
      await start().catch((error: unknown) => {
        // Another `up` came first.
        const code = failureOf(error)?.code;
        if (code !== 'NAME_TAKEN' && code !== 'BUSY') throw error;
        return start();
      });
      return {
        ...(await withAuthOn(engine, await settle(engine, name, invocation), invocation.signal)),
        file,
      };
    } catch (error) {
      await tellWhatRuns(engine, name, error, invocation);
      return null;
    }
  });
  if (!observed) return COULD_NOT_RUN;
  const { cluster, report, file } = observed;
  const endpoints = endpointsOf(cluster);
  const isUp = hasQuorum(report.health) && failedNodes(cluster).length === 0 && !cluster.awaitsAuth;
  await output.result(
    {
      ...summaryOf(cluster.name, cluster, report),
      version: cluster.version,
      security: cluster.security,
      ...(file && { file }),
    },
    () =>
      [
        ...(isUp ? [words.isUp(cluster.name, endpoints.length, cluster.version)] : []),
        ...storyOf(observed),
        words.endpoints(endpoints),
        words.use(cluster.name),
        words.runsUntil(cluster.name),
      ].join('\n'),
  );
  return isUp ? FINE : FINDING;
};

/**
 * Nodes that have started outlast a failed or interrupted command, so the user must hear of them. Prints the failure with
 * that news, or throws `error` for the frame to report.
 */
async function tellWhatRuns(
  engine: EngineClient,
  name: string,
  error: unknown,
  { output, signal }: Invocation<UpOptions>,
): Promise<void> {
  const state = await current(clustersOf(engine), AbortSignal.timeout(LOOK_MS)).catch(() => null);
  const cluster = named(state?.clusters ?? [], name);
  const running = cluster?.nodes.filter(isAlive).length ?? 0;
  if (signal.aborted && (running > 0 || cluster?.busy)) output.note(words.stillRuns(name));
  const failure = failureOf(error);
  if (signal.aborted || !failure) throw error;
  const problem = problemOf(error);
  // The window's advice names only a menu.
  const advice =
    failure.code === 'NODE_PORT_TAKEN' && failure.data.by === null ? words.portTaken : problem.next;
  const next = [advice, running > 0 ? words.partlyRuns(name, running) : ''];
  output.problem({ ...problem, next: next.filter(Boolean).join('\n') });
}

/** Waits until a cluster with a password asks for it, so that a script never finds it open. */
async function withAuthOn(engine: EngineClient, observed: Observed, signal: AbortSignal): Promise<Observed> {
  const { cluster, report } = observed;
  if (!cluster.awaitsAuth || !hasQuorum(report.health)) return observed;
  const isOn = (now: ClustersState) => !named(now.clusters, cluster.name)?.awaitsAuth;
  const { clusters } = await until(clustersOf(engine), isOn, signal, AUTH_MS);
  return { cluster: named(clusters, cluster.name) ?? cluster, report };
}

/** Creates the cluster, or starts those of its nodes that are down. */
async function bringUp(engine: EngineClient, name: string, invocation: Invocation<UpOptions>): Promise<void> {
  const { options, output, signal } = invocation;
  const { clusters } = await until(clustersOf(engine), (now) => !named(now.clusters, name)?.busy, signal);
  const known = named(clusters, name);
  if (known) await refuseOtherFlags(engine, known, options);
  const etcdPath = known ? known.etcdPath : await obtainEtcd(engine, options.etcd, invocation);
  output.progress(words.starting(name));
  const { nodes: size = DEFAULT_SIZE, security } = options;
  const cluster =
    known?.id ??
    (await engine.local.create({ name, size, etcdPath, tuning: defaultTuning, firstPort: null, security }))
      .cluster;
  if (!known?.keepRunning) await engine.local.setKeepRunning({ cluster, keep: true });
  if (known && !withoutRemoved(known.nodes).every(isAlive)) await engine.local.start({ cluster });
}

async function refuseOtherFlags(engine: EngineClient, cluster: Cluster, options: UpOptions): Promise<void> {
  const { name, version, etcdPath } = cluster;
  const size = withoutRemoved(cluster.nodes).length;
  const { nodes = size, etcd, security = cluster.security } = options;
  const refusal = (what: string) => new CommandError('CLUSTER_DIFFERS', what, words.otherNext(name));
  if (nodes !== size) throw refusal(words.otherSize(name, size, nodes));
  if (security !== cluster.security) throw refusal(words.otherSecurity(name, cluster.security, security));
  if (etcd !== undefined && !(await runsEtcd(engine, cluster, etcd)))
    throw refusal(words.otherEtcd(name, `${version} (${etcdPath})`, etcd));
}
