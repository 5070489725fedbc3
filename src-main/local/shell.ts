import { isDeepStrictEqual } from 'node:util';
import { colourNumber } from '@shared/connection-colour';
import type { Cluster, ClustersState } from '@shared/contract/local';
import type { EtcdctlNote } from '@shared/contract/terminal';
import { identityVariables } from '@shared/contract/identity-variables';
import { Failure } from '../base/failure';
import { type Disposable, DisposableStore } from '../base/lifecycle';
import { derived, type Live, LiveValue } from '../base/live';
import type { ConnectionShell } from '../connections/remote-shell';
import type { TerminalsOptions } from '../terminal/terminals';
import { runningUrls } from './running-urls';
import type { User } from './security/user-file';

/** A socket that does not exist, which etcdctl names in its error. Without any endpoint it would ask 127.0.0.1:2379. */
const NOBODY = 'unix:///no-node-runs';

/**
 * Shells for the clusters of this app. Their etcdctl is the one next to the cluster's etcd, and asks the nodes that run
 * when it is called.
 */
export function localShells(
  clusters: Live<ClustersState>,
  toolchain: { resolve(path: string): Promise<{ readonly etcdctl: string | null }> },
  userOf: (cluster: string) => Live<User | null> = () => new LiveValue(null),
): TerminalsOptions['shellFor'] {
  return async (connection, member) => {
    if (connection.kind !== 'local')
      throw new Failure('NOT_FOUND', { what: 'connection', name: connection.id });
    const cluster = clusters.value.clusters.find(({ id }) => id === connection.cluster);
    if (!cluster) throw new Failure('NOT_FOUND', { what: 'cluster', name: connection.cluster });
    // A shell is useful even without etcdctl.
    const found = await toolchain.resolve(cluster.etcdPath).catch(() => null);
    const user = userOf(cluster.id);
    const atStart = user.value;
    const shell = localShell(cluster, member, found?.etcdctl ?? null, atStart);
    const live = derived(clusters, (state) => state.clusters.find(({ id }) => id === cluster.id));
    const notes = () => {
      const now = live.value ?? cluster;
      if (user.value === null || isDeepStrictEqual(user.value, atStart)) return changesOf(cluster, now);
      // A running shell cannot get another user.
      return [
        { kind: 'outdated', name: cluster.name, endpoints: runningUrls(askedOf(now, member)) } as const,
      ];
    };
    return {
      ...shell,
      endpoints: derived(live, (now) => endpointsOf(now ? askedOf(now, member) : [])),
      liveNotes: {
        get value() {
          return notes();
        },
        onChange: (listener) => onEither(clusters, user, listener),
      },
    };
  };
}

function onEither(one: Live<unknown>, other: Live<unknown>, listener: () => void): Disposable {
  const store = new DisposableStore();
  store.add(one.onChange(listener));
  store.add(other.onChange(listener));
  return store;
}

function changesOf(before: Cluster, now: Cluster): EtcdctlNote[] {
  const notes: EtcdctlNote[] = [];
  if (now.name !== before.name) notes.push({ kind: 'renamed', name: now.name });
  if (now.etcdPath !== before.etcdPath) notes.push({ kind: 'etcdChanged', cluster: now.version });
  return notes;
}

/**
 * The environment of a shell for a cluster of this app. Sets the API version for etcdctl before 3.6 only: later
 * ones know just one API, and print a warning when they see the variable. Leaves out the nodes whose port another
 * program has, as long as there are others: that program may be another etcd, and take what is written.
 */
export function localShell(
  cluster: Cluster,
  member: string | null,
  etcdctl: string | null,
  user: User | null = null,
): ConnectionShell {
  const asked = askedOf(cluster, member);
  if (asked.length === 0) throw new Failure('NOT_FOUND', { what: 'node', name: member ?? '' });
  const nodes = withoutTaken(asked);
  const taken = asked.filter((node) => !nodes.includes(node));
  const [major = 0, minor = 0] = cluster.version.split('.').map(Number);
  const isOld = major === 3 && minor < 6;
  return {
    env: {
      ...(isOld ? { ETCDCTL_API: '3' } : {}),
      ETCDCTL_ENDPOINTS: withoutLearners(nodes)
        .map(({ clientUrl }) => clientUrl)
        .join(','),
      ...identityVariables({ tls: cluster.tls, user }),
    },
    etcdctl,
    ...(user && { signsInAt: cluster.nodes.map(({ clientUrl }) => clientUrl) }),
    notes: [
      ...(etcdctl === null ? [{ kind: 'missing', cluster: cluster.version } as const] : []),
      ...(taken.length === 0 ? [] : [{ kind: 'portTaken', nodes: taken.map(({ name }) => name) } as const]),
    ],
    prompt: {
      name: member === null ? cluster.name : `${cluster.name}/${member}`,
      colour: colourNumber(cluster.id),
    },
  };
}

/**
 * The nodes that run. When none does, another etcd may have their ports: the next new cluster gets those of a deleted
 * one.
 */
function endpointsOf(asked: Cluster['nodes']): string {
  return runningUrls(withoutLearners(asked)).join(',') || runningUrls(asked).join(',') || NOBODY;
}

function askedOf({ nodes }: Cluster, member: string | null): Cluster['nodes'] {
  return nodes.filter(({ name }) => member === null || name === member);
}

/** etcdctl picks an endpoint at random, and a learner refuses a watch. So learners are asked only when there are no voters. */
function withoutLearners(nodes: Cluster['nodes']): Cluster['nodes'] {
  const voters = nodes.filter(({ isLearner }) => !isLearner);
  return voters.length > 0 ? voters : nodes;
}

/** Without the nodes whose port another program has, as long as there are others. */
function withoutTaken(nodes: Cluster['nodes']): Cluster['nodes'] {
  const free = nodes.filter((node) => !isPortTaken(node));
  return free.length > 0 ? free : nodes;
}

function isPortTaken({ state }: Cluster['nodes'][number]): boolean {
  return state.kind === 'failed' && state.failure.code === 'NODE_PORT_TAKEN';
}
