import type { ClusterTuning } from '../contract/local';
import { type ClusterSecurity, hasTls } from '../contract/local-security';
import { flagParts } from '../etcd/flags';

/** No page has this origin: browsers refuse port 1 (Fetch standard, "bad port"). */
const NOBODYS_ORIGIN = 'http://127.0.0.1:1';

const GATEWAY = 'enable-grpc-gateway';

/**
 * Keeps web pages out. By default etcd answers HTTP requests of every page in the user's browser, under any name that
 * points here. CORS alone does not help: it hides an answer from a page, but the gateway carries out the write first.
 * So the gateway is off, and the rest (/health, /metrics, /version) answers only to our names and to no origin. gRPC
 * is not affected. etcd refuses an empty --cors. A user who wants one of them gives the flag, which then replaces ours.
 */
const CLOSED_TO_PAGES = [
  [GATEWAY, 'false'],
  ['host-whitelist', '127.0.0.1,localhost'],
  ['cors', NOBODYS_ORIGIN],
] as const;

/** All nodes are on one machine, so they share a certificate. Containers know the machine by the last two names. */
export const NODE_HOSTS = ['127.0.0.1', 'localhost', 'host.docker.internal', 'host.containers.internal'];

interface Urls {
  readonly client: string;
  readonly peer: string;
}

/** One member of a cluster, whether Quorate runs it or exports it. */
export interface NodeSettings {
  /** Tells the cluster from all others. */
  readonly cluster: string;
  readonly name: string;
  readonly dataFolder: string;
  readonly listening: Urls;
  readonly advertised: Urls;
  /** As `--initial-cluster`. */
  readonly members: string;
  readonly state: 'new' | 'existing';
  /** More flags of Quorate's own, such as `tlsFlags`. */
  readonly more: readonly string[];
  readonly tuning: ClusterTuning;
}

/** The flags of a member's etcd. The extra flags come last, so that none takes an argument of ours as its value. */
export function nodeFlags(node: NodeSettings): string[] {
  const { listening, advertised, tuning } = node;
  return [
    ...identityArguments(node.name, node.dataFolder),
    `--listen-client-urls=${listening.client}`,
    `--advertise-client-urls=${advertised.client}`,
    `--listen-peer-urls=${listening.peer}`,
    `--initial-advertise-peer-urls=${advertised.peer}`,
    `--initial-cluster=${node.members}`,
    clusterArgument(node.cluster),
    `--initial-cluster-state=${node.state}`,
    ...node.more,
    `--heartbeat-interval=${tuning.heartbeatMs}`,
    `--election-timeout=${tuning.electionMs}`,
    ...(tuning.quotaBytes > 0 ? [`--quota-backend-bytes=${tuning.quotaBytes}`] : []),
    ...(tuning.snapshotCount === null ? [] : [`--snapshot-count=${tuning.snapshotCount}`]),
    ...compactionArguments(tuning.autoCompaction),
    ...pageArguments(tuning.extraFlags),
    // JSON is the default only since 3.5, and without an explicit output 3.4 may log to the system's journal.
    '--logger=zap',
    '--log-outputs=stderr',
    ...tuning.extraFlags,
  ];
}

/** The flags that name a node's certificates. With a trusted CA, etcd wants a certificate of every client. */
export function tlsFlags(security: ClusterSecurity, pathOf: (file: string) => string): string[] {
  if (!hasTls(security)) return [];
  return [
    `--cert-file=${pathOf('server.crt')}`,
    `--key-file=${pathOf('server.key')}`,
    ...(security === 'mutual-tls' ? ['--client-cert-auth', `--trusted-ca-file=${pathOf('ca.crt')}`] : []),
  ];
}

/** The argument that names a cluster of this app. */
export function clusterArgument(cluster: string): string {
  return `--initial-cluster-token=quorate-${cluster}`;
}

/** The two arguments that together identify a process. */
export function identityArguments(name: string, dataFolder: string): [string, string] {
  return [`--name=${name}`, `--data-dir=${dataFolder}`];
}

/** The gateway is always switched off first: a user's flag that lacks its value swallows the next one. The last flag counts. */
function pageArguments(extraFlags: readonly string[]): string[] {
  const given = new Set(extraFlags.map((flag) => flagParts(flag).name));
  return CLOSED_TO_PAGES.flatMap(([name, value]) =>
    given.has(name) && name !== GATEWAY ? [] : [`--${name}=${value}`],
  );
}

function compactionArguments(compaction: ClusterTuning['autoCompaction']): string[] {
  if (!compaction) return [];
  return [`--auto-compaction-mode=${compaction.mode}`, `--auto-compaction-retention=${compaction.retention}`];
}
