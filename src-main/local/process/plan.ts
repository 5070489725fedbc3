import type { ClusterTuning } from '@shared/contract/local';
import { type ClusterSecurity, hasTls } from '@shared/contract/local-security';
import type { ClusterRecord, NodeRecord } from '../record/record';
import { flagName } from '../record/tuning';
import { CERTIFICATE_FLAG } from './peer-tls';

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

/** n1 to nN. */
export function nodeName(index: number): string {
  return `n${index + 1}`;
}

/** The address where a node serves clients. */
export function clientUrl(node: NodeRecord, security: ClusterSecurity): string {
  return `${hasTls(security) ? 'https' : 'http'}://127.0.0.1:${node.clientPort}`;
}

/** The address where the other nodes reach a node. */
export function peerUrl(node: NodeRecord): string {
  return `http://127.0.0.1:${node.peerPort}`;
}

/** The port of such an address at the end of a text; null for any other address. */
export function portIn(url: string): number | null {
  const digits = /https?:\/\/127\.0\.0\.1:(\d+)$/.exec(url)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** The URLs at which a node's etcd itself listens. The relay forwards the node's ports to them. */
export interface Listening {
  readonly client: string;
  readonly peer: string;
}

export function hasPeerTls({ peer }: Listening): boolean {
  return peer.startsWith('https:');
}

/** How a node starts this time. */
export interface NodeStart {
  /** Absolute: together with `--name` it identifies a living node after a crash of the app. */
  readonly dataFolder: string;
  readonly listening: Listening;
  /**
   * The members of a running cluster that the node joins, as `--initial-cluster`; null for one that has its data, or that begins
   * together with the others.
   */
  readonly joins: string | null;
  /** Whether it forgets all other members, and goes on as the only one. */
  readonly alone: boolean;
  /** Whether it takes Raft snapshots throughout this run. One would do, but etcd has no call for that. */
  readonly snapshots: boolean;
  /** The flags that name its certificates; none when omitted. */
  readonly tlsFlags?: readonly string[];
}

/** The arguments of a node's process. The extra flags come last, so that none takes an argument of ours as its value. */
export function nodeArguments(
  cluster: ClusterRecord,
  node: NodeRecord,
  { dataFolder, listening, joins, alone, snapshots, tlsFlags = [] }: NodeStart,
): string[] {
  const { tuning } = cluster;
  const snapshotCount = snapshots ? 1 : tuning.snapshotCount;
  return [
    ...identityArguments(node.name, dataFolder),
    `--listen-client-urls=${listening.client}`,
    `--advertise-client-urls=${clientUrl(node, cluster.security)}`,
    ...tlsFlags,
    `--listen-peer-urls=${listening.peer}`,
    ...(hasPeerTls(listening) ? ['--peer-auto-tls'] : []),
    `--initial-advertise-peer-urls=${peerUrl(node)}`,
    `--initial-cluster=${joins ?? cluster.nodes.map((each) => `${each.name}=${peerUrl(each)}`).join(',')}`,
    clusterArgument(cluster.id),
    `--initial-cluster-state=${joins === null ? 'new' : 'existing'}`,
    ...(alone ? ['--force-new-cluster'] : []),
    `--heartbeat-interval=${tuning.heartbeatMs}`,
    `--election-timeout=${tuning.electionMs}`,
    ...(tuning.quotaBytes > 0 ? [`--quota-backend-bytes=${tuning.quotaBytes}`] : []),
    ...(snapshotCount === null ? [] : [`--snapshot-count=${snapshotCount}`]),
    ...compactionArguments(tuning.autoCompaction),
    ...pageArguments(tuning.extraFlags),
    // JSON is the default only since 3.5, and without an explicit output 3.4 may log to the system's journal.
    '--logger=zap',
    '--log-outputs=stderr',
    ...tuning.extraFlags.filter((flag) => !hasPeerTls(listening) || !CERTIFICATE_FLAG.test(flag)),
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
  const given = new Set(extraFlags.map(flagName));
  return CLOSED_TO_PAGES.flatMap(([name, value]) =>
    given.has(name) && name !== GATEWAY ? [] : [`--${name}=${value}`],
  );
}

function compactionArguments(compaction: ClusterTuning['autoCompaction']): string[] {
  if (!compaction) return [];
  return [`--auto-compaction-mode=${compaction.mode}`, `--auto-compaction-retention=${compaction.retention}`];
}

/**
 * The environment of a node: ours without Electron's variables and etcd's own, each of which would act as a flag.
 * etcd 3.4 runs on arm64 only when a variable confirms it.
 */
export function nodeEnvironment(
  own: NodeJS.ProcessEnv,
  version: string,
  arch: string = process.arch,
): NodeJS.ProcessEnv {
  const clean = Object.fromEntries(
    Object.entries(own).filter(([name]) => !/^(ETCD(CTL)?|ELECTRON)_/i.test(name)),
  );
  return version.startsWith('3.4.') && arch === 'arm64'
    ? { ...clean, ETCD_UNSUPPORTED_ARCH: 'arm64' }
    : clean;
}
