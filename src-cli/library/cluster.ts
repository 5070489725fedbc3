import { clusterSecurities } from '@shared/contract/securities';
import * as v from 'valibot';
import { DisposableStore } from '../../src-main/base/lifecycle';
import type { ThrowawayHost } from '../../src-main/control/throwaway-host';
import { settle } from '../clusters/settle';
import { endpointsOf } from '../clusters/summary';
import { chooseCluster, namesOf } from '../clusters/choose-cluster';
import { clustersOf, current } from '../clusters/live';
import { CommandError } from '../frame/exit';
import { Output } from '../frame/output';
import { environmentOf } from '../run/environment';
import { orderOf } from '../run/order';
import { texts } from '../texts/index';
import { called } from './call';
import { Faults } from './faults';
import type { Cluster } from './quorate';

const say = texts.run.library;

/** A caller without types may pass anything, and a misspelt option must not start another cluster than was meant. */
const clusterOptions = v.strictObject({
  nodes: v.optional(v.number()),
  etcd: v.optional(v.string()),
  security: v.optional(v.picklist(clusterSecurities)),
  file: v.optional(v.union([v.string(), v.literal(false)])),
});

/** Builds the cluster of a host. */
export async function clusterOn(host: ThrowawayHost, given: unknown): Promise<Cluster> {
  const checked = v.safeParse(clusterOptions, given);
  if (!checked.success) {
    const [issue] = checked.issues;
    throw new CommandError('USAGE', say.badOption(v.getDotPath(issue), issue.received), say.options);
  }
  const stopped = new AbortController();
  const { signal } = stopped;
  // Without a terminal it shows no progress, and tells only of a download.
  const output = new Output(false, process.stdout, { write: (text) => process.stderr.write(text) });
  const invocation = { args: [], options: checked.output, output, signal, parts: new DisposableStore() };
  const engine = await host.connect();
  const { cluster: id } = await engine.clusterFiles.build(await orderOf(engine, invocation));
  const cluster = chooseCluster((await current(clustersOf(engine), signal)).clusters, undefined, {});
  const env = await environmentOf(engine, id, host.folder);
  const faults = new Faults(engine, () => settle(engine, cluster.name, invocation));

  let turn: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const before = turn;
    const result = called(async () => {
      await before;
      return work().catch((error: unknown) => {
        throw signal.aborted ? new CommandError('STOPPED', say.stopped, say.startAnother) : error;
      });
    });
    turn = result.catch(() => undefined);
    return result;
  };
  const stop = () => {
    stopped.abort();
    return called(() => host.dispose());
  };
  return {
    endpoints: endpointsOf(cluster),
    nodes: namesOf(cluster.nodes),
    env,
    ...identityIn(env),
    leader: () => inTurn(() => faults.leader()),
    killLeader: () => inTurn(() => faults.kill('leader')),
    kill: (node) => inTurn(() => faults.kill(node)),
    start: (node) => inTurn(() => faults.start(node)),
    split: (...groups) => inTurn(() => faults.split(groups)),
    heal: () => inTurn(() => faults.heal()),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function identityIn(env: Cluster['env']): Pick<Cluster, 'tls' | 'user'> {
  const { ETCDCTL_CACERT: ca, ETCDCTL_CERT: cert, ETCDCTL_KEY: key } = env;
  const { ETCDCTL_USER: name, ETCDCTL_PASSWORD: password } = env;
  return {
    tls: ca ? { ca, ...(cert && key && { cert, key }) } : null,
    user: name && password ? { name, password } : null,
  };
}
