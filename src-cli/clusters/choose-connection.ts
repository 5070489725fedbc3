import { isDeepStrictEqual } from 'node:util';
import type { ConnectionRef } from '@shared/contract/base/connection-ref';
import type { RemoteConnection, TlsOptions } from '@shared/contract/connections';
import type { Cluster } from '@shared/contract/local';
import type { RouteSettings } from '@shared/contract/routes';
import { CommandError } from '../frame/exit';
import { texts } from '../texts/index';
import { chooseCluster, clusterAt, named, namesOf } from './choose-cluster';
import type { Flags } from './connection-flags';
import type { ConnectionOptions } from './connection-options';
import type { Project } from './project';
import { endpointsOf } from './summary';

const { choose } = texts.clusters;

/** The cluster that a command line means. */
export interface Choice {
  readonly name: string;
  /** The engine's own connection; null when it has none that signs in like this. */
  readonly ref: ConnectionRef | null;
  /** Set for a local cluster. */
  readonly cluster: Cluster | null;
  readonly endpoints: readonly string[];
  readonly tls: TlsOptions;
  readonly roundTripMs?: number;
  readonly namespace: string;
  readonly route: RouteSettings;
  /** Set for a saved connection. Its access and its secrets also apply when `ref` is null. */
  readonly saved?: RemoteConnection;
  readonly user: string | null;
  /** The one that was given, never a saved one. */
  readonly password: string | null;
}

export interface Known {
  readonly clusters: readonly Cluster[];
  readonly connections: readonly RemoteConnection[];
  readonly project?: Project | null;
}

/**
 * A name decides first, then endpoints, and without either it is the local cluster of `chooseCluster`. Endpoints that
 * Quorate knows get what it knows: a local cluster's processes and stories, or a connection's saved password.
 */
export function chooseConnection(
  { clusters, connections, project }: Known,
  options: ConnectionOptions,
  flags: Flags,
  env: NodeJS.ProcessEnv,
): Choice {
  const { endpoints, tls, user, namespace, route } = flags;
  if (options.connection !== undefined) {
    const saved = named(connections, options.connection);
    if (saved) return ofSaved(saved, flags);
    const cluster = named(clusters, options.connection);
    if (cluster) return ofLocal(cluster, flags);
    const names = namesOf([...connections, ...clusters]);
    const next = names.length > 0 ? choose.choices(names) : choose.noConnectionNext;
    throw new CommandError('NO_CLUSTER', choose.unknownConnection(options.connection), next);
  }
  if (endpoints === null) return ofLocal(chooseCluster(clusters, options.name, env, project), flags);
  // Behind a route, the same address is another machine.
  const cluster = route.kind === 'direct' && clusterAt(clusters, endpoints);
  if (cluster) return ofLocal(cluster, flags);
  const saved = connections.find(
    (each) =>
      each.user === user &&
      each.namespace === namespace &&
      isDeepStrictEqual(each.route, route) &&
      isDeepStrictEqual(new Set(each.endpoints), new Set(endpoints)) &&
      isDeepStrictEqual({ ...each.tls, serverName: null }, tls),
  );
  if (saved) return ofSaved(saved, flags);
  return { ...flags, name: endpoints.join(','), ref: null, cluster: null, endpoints };
}

/** The engine's connection to a local cluster has no namespace. It serves its own user, and a command that names none. */
function ofLocal(cluster: Cluster, flags: Flags): Choice {
  const { tls: given, namespace } = flags;
  const isOwn = namespace === '' && (flags.user === null || flags.user === cluster.user);
  const ref = isOwn ? ({ kind: 'local', cluster: cluster.id } as const) : null;
  const pair = given.certificate !== null && { certificate: given.certificate, key: given.key };
  const tls = given.ca === null && !given.skipVerify ? { ...(cluster.tls ?? given), ...pair } : given;
  const user = isOwn ? flags.user : (flags.user ?? cluster.user);
  return { ...flags, name: cluster.name, ref, cluster, endpoints: endpointsOf(cluster), tls, user };
}

function ofSaved(saved: RemoteConnection, { password, ...flags }: Flags): Choice {
  const { id, name, endpoints, tls, roundTripMs, namespace, route } = saved;
  const user = flags.user ?? saved.user;
  const signsIn = user === null || (user === saved.user && password === null && saved.hasPassword);
  const ref = signsIn ? ({ kind: 'remote', id } as const) : null;
  return { name, ref, cluster: null, endpoints, tls, roundTripMs, namespace, route, saved, user, password };
}
